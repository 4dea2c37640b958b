// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package api

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"

	"github.com/minio/console/models"
	"github.com/minio/console/pkg/auth/idp/oauth2"
	xjwt "github.com/minio/console/pkg/auth/token"
	"github.com/minio/minio-go/v7/pkg/credentials"
)

// Where people leave for their provider of OpenID Connect, where they come back, and the cookie that
// remembers in which browser they left.
const (
	signOnPath   = "/sign-on"
	callbackPath = "/oauth_callback"
	signOnCookie = "sign-on"
)

// serveSignOn takes people to their provider, and gives those who come back from there a session.
func serveSignOn(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Cache-Control", "no-store")
	next, session, err := "", "", error(nil)
	if r.URL.Path == signOnPath {
		next, session, err = leaveForProvider(r)
	} else {
		next, session, err = returnFromProvider(r)
	}
	if err != nil {
		http.Error(w, "Nobody is signed on: "+err.Error(), http.StatusForbidden)
		return
	}
	cookie := NewSessionCookieForConsole(session)
	if r.URL.Path == signOnPath {
		cookie.Name, cookie.MaxAge = signOnCookie, 600
	}
	http.SetCookie(w, &cookie)
	http.Redirect(w, r, next, http.StatusFound)
}

func providerOf(r *http.Request, name string) (oauth2.ProviderConfig, *oauth2.Provider, error) {
	config, ok := GlobalMinIOConfig.OpenIDProviders[name]
	if !ok {
		return config, nil, fmt.Errorf("there is no provider %q", name)
	}
	provider, err := config.GetOauth2Provider(name, nil, r, GetConsoleHTTPClient(getClientIP(r)))
	return config, provider, err
}

func leaveForProvider(r *http.Request) (address, state string, err error) {
	name := r.URL.Query().Get("with")
	config, provider, err := providerOf(r, name)
	if err != nil {
		return "", "", err
	}
	address = provider.GenerateLoginURL(config.GetStateKeyFunc(), name)
	parsed, err := url.Parse(address)
	if err != nil {
		return "", "", err
	}
	return address, parsed.Query().Get("state"), nil
}

func returnFromProvider(r *http.Request) (address, session string, err error) {
	query := r.URL.Query()
	if query.Get("error") != "" {
		return "", "", fmt.Errorf("the provider says %s %s", query.Get("error"), query.Get("error_description"))
	}
	left, err := r.Cookie(signOnCookie)
	if err != nil || left.Value == "" || left.Value != query.Get("state") {
		return "", "", errors.New("it was not begun in this browser, or more than ten minutes ago. Try again")
	}
	decoded, err := base64.StdEncoding.DecodeString(left.Value)
	if err != nil {
		return "", "", err
	}
	var begun oauth2.LoginURLParams
	if err = json.Unmarshal(decoded, &begun); err != nil {
		return "", "", err
	}
	config, provider, err := providerOf(r, begun.IDPName)
	if err != nil {
		return "", "", err
	}
	found, err := provider.VerifyIdentity(r.Context(), query.Get("code"), begun.State, config.RoleArn, config.GetStateKeyFunc())
	if err != nil {
		return "", "", err
	}
	client := GetConsoleHTTPClient(getClientIP(r))
	token, err := login(&ConsoleCredentials{ConsoleCredentials: found, CredContext: &credentials.CredContext{Client: client}}, nil)
	if err != nil {
		return "", "", err
	}
	return getSubPath(), *token, nil
}

// withProviders gives the login page a button for each provider. It contacts none of them, so a
// provider that is down does not hold up the page.
func withProviders(page *models.LoginDetails) *models.LoginDetails {
	for name, config := range GlobalMinIOConfig.OpenIDProviders {
		shown := config.DisplayName
		if shown == "" {
			shown = "OpenID"
		}
		page.LoginStrategy = models.LoginDetailsLoginStrategyRedirect
		page.RedirectRules = append(page.RedirectRules, &models.RedirectRule{
			DisplayName: "Log in with " + shown,
			Redirect:    strings.TrimSuffix(getSubPath(), "/") + signOnPath + "?with=" + url.QueryEscape(name),
		})
	}
	slices.SortFunc(page.RedirectRules, func(a, b *models.RedirectRule) int {
		return strings.Compare(a.DisplayName, b.DisplayName)
	})
	return page
}

// ownOrLDAPCredentials tries the server's own accounts first, so the directory never sees their secret keys.
func ownOrLDAPCredentials(minioURL, name, password, location string, client *http.Client) *credentials.Credentials {
	if own, err := stsCredentials(minioURL, name, password, location, client); err == nil {
		if _, err = own.GetWithContext(&credentials.CredContext{Client: client}); err == nil {
			return own
		}
	}
	return credentials.New(&credentials.LDAPIdentity{
		Client: client, STSEndpoint: minioURL, LDAPUsername: name, LDAPPassword: password,
		RequestedExpiry: xjwt.GetConsoleSTSDuration(),
	})
}

// isOwnServer says whether an HTTPS URL names the server that runs this console. The console reaches
// it at 127.0.0.1, which its certificate need not cover.
func isOwnServer(target *url.URL) bool {
	return strings.TrimSuffix(target.Host, ":443") == strings.TrimSuffix(getMinIOEndpoint(), ":443")
}

// verifyingTransport is for every other host. It trusts the CAs that the server trusts.
var verifyingTransport = sync.OnceValue(func() *http.Transport {
	transport := GlobalTransport.Clone()
	transport.TLSClientConfig.InsecureSkipVerify = false
	transport.TLSClientConfig.RootCAs = GlobalRootCAs
	return transport
})
