// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

// Package redact removes secrets from what the server tells about itself: traces, logs, audit entries,
// errors, metrics and reports. It knows a secret by its name or its form. No function changes its argument.
package redact

import (
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
)

// Mask stands for a secret.
const Mask = "*REDACTED*"

var (
	// secretEndings end the names of secrets, in lower case and without separators.
	secretEndings = []string{
		"accountkey", "apikey", "authorization", "connectionstring", "cookie", "customerkey", "dsnstring", "license",
		"passwd", "password", "pwd", "secret", "secretaccesskey", "secretkey", "signature", "token",
	}
	// publicEndings are tokens that only name a position or a task.
	publicEndings = []string{"clienttoken", "continuationtoken"}
	separators    = strings.NewReplacer("-", "", "_", "")

	// The name of a target may follow that of the setting.
	secretVariable = regexp.MustCompile(`(?i)PASSWORD|PASSWD|KEY$|_(ROOT_USER|TOKEN|AUTHTOKEN|SECRET|LICENSE|DSN_STRING|CONNECTION_STRING|API_KEY|ACCESS_KEY)(_|$)`)

	// The path and query of a webhook's URL are often its only secret.
	webhookPath = regexp.MustCompile(`^([^/]*//[^/?]*[/?]).+`)

	// A password can have a slash or an at sign if the URL is malformed. Errors quote such URLs.
	userinfo = regexp.MustCompile(`://(?:[^\s/"@:\[]*:[^\s"]*|[^\s/"]+)@`)
	hostPort = regexp.MustCompile(`^://[^:@]*:\d+[/?][^,]*$`)
	mysqlDSN = regexp.MustCompile(`[^\s:"=]+:[^\s"]*@((?:tcp\d?|unix)\(|/)`)
	jwt      = regexp.MustCompile(`eyJ[\w-]+\.eyJ[\w-]+\.[\w-]*`)

	// Each matches a name, and the value that follows it.
	pairName  = regexp.MustCompile(`([\w%.-]+)=`)
	pairValue = regexp.MustCompile(`^(?:"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|[^&\s"<]+)`)
	xmlName   = regexp.MustCompile(`<(\w+)>`)
	xmlValue  = regexp.MustCompile(`^[^<]+`)
	jsonName  = regexp.MustCompile(`"([\w-]+)":\s*"`)
	jsonValue = regexp.MustCompile(`^(?:[^"\\]|\\.)+`)
)

// IsSecret says whether a header, parameter, field or setting of this name holds a secret.
func IsSecret(name string) bool {
	if decoded, err := url.QueryUnescape(name); err == nil {
		name = decoded
	}
	name = separators.Replace(strings.ToLower(name))
	ends := func(ending string) bool { return strings.HasSuffix(name, ending) }
	return name == "sig" || slices.ContainsFunc(secretEndings, ends) && !slices.ContainsFunc(publicEndings, ends)
}

// Text masks the credentials in URLs and DSNs, JSON web tokens, and the values of secret names in pairs, XML and JSON.
func Text(text string) string {
	if strings.Contains(text, "@") {
		text = userinfo.ReplaceAllStringFunc(text, func(found string) string {
			if hostPort.MatchString(found) {
				return found // The at sign is in the path.
			}
			return "://" + Mask + "@"
		})
		text = mysqlDSN.ReplaceAllStringFunc(text, func(found string) string {
			if strings.Contains(found, "://") {
				return found
			}
			return Mask + found[strings.LastIndex(found, "@"):]
		})
	}
	if strings.Contains(text, "eyJ") {
		text = jwt.ReplaceAllLiteralString(text, Mask)
	}
	if strings.Contains(strings.TrimRight(text, "="), "=") {
		text = maskValues(text, pairName, pairValue)
	}
	if strings.Contains(text, "</") {
		text = maskValues(text, xmlName, xmlValue)
	}
	if strings.Contains(text, `":`) {
		text = maskValues(text, jsonName, jsonValue)
	}
	return text
}

func maskValues(text string, name, value *regexp.Regexp) string {
	var out strings.Builder
	done := 0
	for _, at := range name.FindAllStringSubmatchIndex(text, -1) {
		if at[0] < done || !IsSecret(text[at[2]:at[3]]) {
			continue
		}
		if secret := value.FindString(text[at[1]:]); len(strings.Trim(secret, `"'`)) > 0 {
			out.WriteString(text[done:at[1]] + Mask)
			done = at[1] + len(secret)
		}
	}
	return out.String() + text[done:]
}

// Value masks a secret that is known by its name, and otherwise the secrets within the value.
func Value(name, value string) string {
	switch {
	case value == "" || !IsSecret(name):
		return Text(value)
	case strings.EqualFold(name, "Authorization"):
		// Who signed which headers explains most failed requests.
		if start, _, found := strings.Cut(value, "Signature="); found && strings.HasPrefix(value, "AWS4-") {
			return start + "Signature=" + Mask
		}
		if start, _, found := strings.Cut(value, ":"); found && strings.HasPrefix(value, "AWS ") {
			return start + ":" + Mask
		}
	}
	return Mask
}

// Query masks a raw query or URL-encoded form, and keeps the order and spelling of everything else.
func Query(raw string) string {
	pairs := strings.Split(raw, "&")
	for i, pair := range pairs {
		name, value, found := strings.Cut(pair, "=")
		if !found {
			continue
		}
		decoded, err := url.QueryUnescape(value)
		if err != nil {
			decoded = value
		}
		if masked := Value(name, decoded); masked != decoded {
			pairs[i] = name + "=" + masked
		}
	}
	return strings.Join(pairs, "&")
}

// Header returns a masked copy.
func Header(header http.Header) http.Header {
	header = header.Clone()
	for name, values := range header {
		for i, value := range values {
			values[i] = Value(name, value)
		}
	}
	return header
}

// Map masks the strings among the values. It copies the map only if it has a secret.
func Map[V any](values map[string]V) map[string]V {
	result, copied := values, false
	for name, value := range values {
		text, isText := any(value).(string)
		if !isText {
			continue
		}
		if masked := Value(name, text); masked != text {
			if !copied {
				result, copied = maps.Clone(values), true
			}
			result[name] = any(masked).(V)
		}
	}
	return result
}

// Variable masks the value of an environment variable.
func Variable(name, value string) string {
	if secretVariable.MatchString(name) {
		return "*** EXISTS, REDACTED ***"
	}
	if strings.Contains(name, "_WEBHOOK_ENDPOINT") {
		return webhookPath.ReplaceAllString(Text(value), "${1}"+Mask)
	}
	return Text(value)
}
