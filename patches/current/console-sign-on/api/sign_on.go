// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package api

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/minio/console/pkg/auth/idp/oauth2"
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

// withSignOn adds a link for each provider to the page. It is seen beside the form for access keys.
func withSignOn(page []byte) []byte {
	links := []string{}
	for name, config := range GlobalMinIOConfig.OpenIDProviders {
		shown := config.DisplayName
		if shown == "" {
			shown = "OpenID"
		}
		links = append(links, fmt.Sprintf(`<a href=".%s?with=%s">Sign on with %s</a>`, signOnPath, url.QueryEscape(name), html.EscapeString(shown)))
	}
	if len(links) == 0 {
		return page
	}
	slices.Sort(links)
	// Below the form, which is as wide, in the right part of the page.
	const style = `<style>#sign-on{display:none}body:has(#do-login) #sign-on{display:flex;flex-direction:column;align-items:center;` +
		`gap:12px;position:fixed;top:440px;right:0;width:min(520px,100vw)}#sign-on a{box-sizing:border-box;width:328px;padding:10px;` +
		`border:1px solid #07193e;border-radius:3px;color:#07193e;font:14px Inter,sans-serif;text-align:center;text-decoration:none}</style>`
	return []byte(strings.Replace(string(page), "</body>", style+`<div id="sign-on">`+strings.Join(links, "")+"</div></body>", 1))
}
