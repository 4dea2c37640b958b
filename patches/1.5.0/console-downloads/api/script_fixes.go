// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package api

// The pages are upstream's minified build, whose lines are too long for a patch. So these edits
// are made when a script is first served.

import (
	"io/fs"
	"net/http"
	"strings"
	"sync"
	"time"
)

const rewindOfPage = `(e=>e.rewindEnabled?e.dateToRewind:"")(a.M_.getState().objectBrowser.rewind)`

var scriptFixes = map[string]*strings.Replacer{
	"static/js/main.45669c2e.js": strings.NewReplacer(
		`try{const o=await s.F.buckets.downloadMultipleObjects(e,t,{`, `const rewind=`+rewindOfPage+`;try{const o=await s.F.buckets.downloadMultipleObjects(e,t,{query:{rewind},`,
		`/objects/download?prefix=${encodeURIComponent(t)}`, `/objects/download?prefix=${encodeURIComponent(t)}&rewind=${encodeURIComponent(`+rewindOfPage+`)}`,
		`files failed. ${o.statusText}`, `files failed. One of them cannot be read.`,
		// A failed transfer opens the list that has its error.
		`].failed=!0`, `].failed=e.objectManager.managerOpen=!0`,
	),
	// The retention dialog starts with the object's mode, not with the bucket's default.
	"static/js/182.6e133743.chunk.js": strings.NewReplacer(
		`r.retention_mode&&(b((null===u||void 0===u?void 0:u.mode)||J.BT.Governance)`, `r.retention_mode&&(b(r.retention_mode.toLowerCase())`,
		// It saves the date as UTC, so it must show that date.
		`n=t.getFullYear(),s=(e=t.getMonth()+1)`, `n=t.getUTCFullYear(),s=(e=t.getUTCMonth()+1)`,
		`o=t.getDate();isNaN(o)`, `o=t.getUTCDate();isNaN(o)`,
	),
	// The blank form of a bucket's retention does not mean COMPLIANCE for one day.
	"static/js/7515.3c5e861f.chunk.js": strings.NewReplacer(
		`mode:x||l.BT.Compliance,unit:y||l.wg.Days,validity:k||1`, `mode:x,unit:y,validity:k`,
	),
}

func withScriptFixes(files fs.FS) http.Handler {
	others, fixed := http.FileServer(http.FS(files)), map[string]func() (string, error){}
	for name, fixes := range scriptFixes {
		fixed["/"+name] = sync.OnceValues(func() (string, error) {
			text, err := fs.ReadFile(files, name)
			return fixes.Replace(string(text)), err
		})
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if script := fixed[r.URL.Path]; script == nil {
			others.ServeHTTP(w, r)
		} else if text, err := script(); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
		} else {
			http.ServeContent(w, r, r.URL.Path, time.Time{}, strings.NewReader(text))
		}
	})
}
