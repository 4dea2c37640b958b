// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package api

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/go-openapi/runtime"
	"github.com/go-openapi/runtime/middleware"
	"github.com/klauspost/compress/zip"
	"github.com/minio/console/models"
	"github.com/minio/minio-go/v7"
)

// zipDownload has all chosen objects and folders, or fails.
type zipDownload struct {
	client  *minio.Client
	bucket  string
	rewind  time.Time // Zero for the current versions.
	archive *zip.Writer

	response http.ResponseWriter
	started  bool
}

func zipResponse(session *models.Principal, r *http.Request, bucket, name string, chosen []string) (middleware.Responder, *CodedAPIError) {
	client, err := newMinioClient(session, getClientIP(r))
	z := &zipDownload{client: client, bucket: bucket}
	if date := r.FormValue("rewind"); err == nil && date != "" {
		z.rewind, err = time.Parse(time.RFC3339, date)
	}
	if err != nil {
		return nil, ErrorWithContext(r.Context(), err)
	}
	return middleware.ResponderFunc(func(w http.ResponseWriter, _ runtime.Producer) {
		w.Header().Set("Content-Disposition", fmt.Sprintf("attachment; filename=\"%s.zip\"", url.PathEscape(name)))
		w.Header().Set("Content-Type", "application/zip")
		z.response, z.archive = w, zip.NewWriter(z)
		for _, path := range chosen {
			if err := z.add(r.Context(), path); err != nil {
				z.fail(ErrorWithContext(r.Context(), err))
				return
			}
		}
		z.archive.Close()
	}), nil
}

func (z *zipDownload) Write(data []byte) (int, error) {
	z.started = true
	return z.response.Write(data)
}

func (z *zipDownload) fail(failure *CodedAPIError) {
	if z.started {
		// Without the headers, a load balancer would take the node for dead.
		http.NewResponseController(z.response).Flush()
		panic(http.ErrAbortHandler)
	}
	z.response.Header().Del("Content-Disposition")
	// The page cannot read an error in JSON here.
	http.Error(z.response, failure.APIError.DetailedMessage, failure.Code)
}

// add writes an object or a folder, without the folders above it.
func (z *zipDownload) add(ctx context.Context, path string) error {
	name, isFolder := strings.CutSuffix(path, "/")
	parent := name[:strings.LastIndex(name, "/")+1]
	if !isFolder && z.rewind.IsZero() {
		return z.addVersion(ctx, parent, path, "")
	}
	ctx, stop := context.WithCancel(ctx)
	listing := z.client.ListObjects(ctx, z.bucket, minio.ListObjectsOptions{Prefix: path, Recursive: true, WithVersions: !z.rewind.IsZero()})
	defer func() {
		stop()
		for range listing {
		}
	}()
	decided, added := "", false
	for version := range listing {
		if version.Err != nil {
			return version.Err
		} else if !isFolder && version.Key != path {
			break
		} else if version.Key == decided || !z.rewind.IsZero() && version.LastModified.After(z.rewind) {
			continue
		}
		if decided = version.Key; !version.IsDeleteMarker {
			if err := z.addVersion(ctx, parent, version.Key, version.VersionID); err != nil {
				return err
			}
			added = true
		}
	}
	if !isFolder && !added {
		return fmt.Errorf("%s did not exist at that time", path)
	}
	return ctx.Err()
}

func (z *zipDownload) addVersion(ctx context.Context, parent, key, version string) error {
	content, info, _, err := minio.Core{Client: z.client}.GetObject(ctx, z.bucket, key, minio.GetObjectOptions{VersionID: version})
	if err != nil {
		return fmt.Errorf("%s: %w", key, err)
	}
	defer content.Close()
	file, err := z.archive.CreateHeader(&zip.FileHeader{Name: strings.TrimPrefix(key, parent), Method: zip.Deflate, Modified: info.LastModified})
	if err == nil {
		_, err = io.Copy(file, content)
	}
	return err
}
