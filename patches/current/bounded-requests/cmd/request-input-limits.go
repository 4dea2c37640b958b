// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net/http"

	"github.com/dustin/go-humanize"
	"github.com/klauspost/compress/zip"
	"gopkg.in/yaml.v3"
)

// Limits of what a body or a parameter expands to, or claims. request-body-limits.go has those of the bodies.
const (
	// maxImportSize limits an archive of accounts or bucket settings, both packed and unpacked.
	maxImportSize = 512 * humanize.MiByte
	// maxImportedSetting is the largest setting that a bucket takes through S3.
	maxImportedSetting = 16 * humanize.MiByte
	// maxObjectMetadata limits metadata from a query, a form or an archive, which maxHeaderSize does not see.
	maxObjectMetadata = 64 * humanize.KiByte
	// maxSessionPolicyText is measured with white space, unlike maxSTSSessionPolicySize.
	maxSessionPolicyText = 64 * humanize.KiByte
	maxTrailerSize       = 16 * humanize.KiByte
	maxFanOutEntries     = 10_000
	// maxFanOutFields limits the fields of a form times its entries. Each entry gets a copy of the form.
	maxFanOutFields = 50 * maxFanOutEntries
	// maxListenerEvents is how many events wait for a slow listener, for each node.
	maxListenerEvents = 10_000
	// maxShardRead is above the shard of any block size that a release has written.
	maxShardRead = 128 * humanize.MiByte

	// A batch job's definition, with its aliases expanded.
	maxJobNodes = 500_000
	maxJobText  = 16 * humanize.MiByte
	maxJobDepth = 32
	// A batch job sends an archive when it has reached either.
	maxSnowballObjects = 10_000
	maxSnowballSize    = 512 * humanize.MiByte

	maxSpeedTestConcurrency = 10_000
	maxSpeedTestBlock       = 256 * humanize.MiByte
)

var errMetadataTooLarge = errors.New("the object's metadata is too large")

// listenerEvents has room for the events of one bulk delete, however few requests the node takes.
func listenerEvents() int {
	return min(max(globalAPIConfig.getRequestsPoolCapacity(), maxDeleteList), maxListenerEvents)
}

// overLimit is an admin request's error for input beyond a limit.
func overLimit(format string, values ...any) error {
	return AdminError{Code: "InvalidArgument", Message: fmt.Sprintf(format, values...), StatusCode: http.StatusBadRequest}
}

func checkMetadataSize(metadata map[string]string) error {
	size := 0
	for name, value := range metadata {
		size += len(name) + len(value)
	}
	if size > maxObjectMetadata {
		return errMetadataTooLarge
	}
	return nil
}

func checkFanOutSize(form http.Header, entries int) error {
	fields := 0
	for _, values := range form {
		fields += len(values)
	}
	if fields*entries > maxFanOutFields {
		return fmt.Errorf("%d fields for each of %d fan-out entries are more than %d", fields, entries, maxFanOutFields)
	}
	return nil
}

// checkImportSize relies on the sizes in the archive's directory: reading more than those fails.
func checkImportSize(archive *zip.Reader, maxFile uint64) error {
	var total uint64
	for _, file := range archive.File {
		if file.UncompressedSize64 > maxFile {
			return overLimit("%q in the archive is larger than %s", file.Name, humanize.IBytes(maxFile))
		}
		if total += file.UncompressedSize64; total > maxImportSize {
			return overLimit("The unpacked archive is larger than %s. Import it in parts", humanize.IBytes(maxImportSize))
		}
	}
	return nil
}

// readBoundedTrailer runs the parser of an aws-chunked trailer, which reads from *body.
func readBoundedTrailer(body **bufio.Reader, parse func() error) error {
	trailer := &trailerReader{rest: io.LimitedReader{R: *body, N: maxTrailerSize}}
	*body = bufio.NewReaderSize(trailer, 256)
	err := parse()
	if err != nil && trailer.failed {
		return errMalformedEncoding // Uploads take io.ErrUnexpectedEOF for the end of the data.
	}
	return err
}

// trailerReader turns every error into io.EOF, because the parsers stop at no other.
type trailerReader struct {
	rest   io.LimitedReader
	failed bool
}

func (t *trailerReader) Read(p []byte) (int, error) {
	n, err := t.rest.Read(p)
	if err == nil {
		return n, nil
	}
	t.failed = t.failed || err != io.EOF || t.rest.N == 0
	return n, io.EOF
}

// checkJobSize measures a definition as the decoder will see it. The YAML library's own check of
// aliases starts anew in each UnmarshalYAML method.
func checkJobSize(definition []byte) error {
	var root yaml.Node
	if err := yaml.Unmarshal(definition, &root); err != nil {
		return invalidJob(err)
	}
	var nodes, text int
	var fits func(node *yaml.Node, depth int) bool
	fits = func(node *yaml.Node, depth int) bool {
		nodes, text = nodes+1, text+len(node.Value)
		if nodes > maxJobNodes || text > maxJobText || depth > maxJobDepth {
			return false
		}
		for _, child := range node.Content {
			if !fits(child, depth+1) {
				return false
			}
		}
		return node.Alias == nil || fits(node.Alias, depth+1)
	}
	if !fits(&root, 0) {
		return invalidJob(fmt.Errorf("with its aliases expanded, the definition exceeds %d values, %s or %d levels",
			maxJobNodes, humanize.IBytes(maxJobText), maxJobDepth))
	}
	return nil
}
