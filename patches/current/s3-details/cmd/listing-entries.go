// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"encoding/xml"
	"strings"

	"github.com/minio/minio/internal/crypto"
	"github.com/minio/minio/internal/etag"
)

// isElementName says whether a name of metadata can be that of an XML element. The encoder writes any name as it is.
func isElementName(name string) bool {
	for i, c := range name {
		switch {
		case 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || c == '_':
		case i > 0 && ('0' <= c && c <= '9' || c == '-' || c == '.'):
		default:
			token, _ := xml.NewDecoder(strings.NewReader("<" + name + ">")).RawToken()
			element, _ := token.(xml.StartElement)
			return element.Name.Local == name && !strings.Contains(name, ":") // A colon would need a namespace.
		}
	}
	return name != ""
}

// showPlain gives an entry of a listing the size and ETag that its client knows. With a key, the ETag is
// decrypted. A value that cannot be converted stays as it is stored, so that the other entries are listed.
func (o *ObjectInfo) showPlain(key *crypto.ObjectKey) {
	if size, err := o.GetActualSize(); err == nil {
		o.Size = size
	}
	if _, encrypted := crypto.IsEncrypted(o.UserDefined); !encrypted {
		return
	}
	tag, err := etag.Parse(o.ETag)
	if err == nil && key != nil {
		tag, err = etag.Decrypt(key[:], tag)
	}
	if err == nil {
		o.ETag = tag.Format().String()
	}
}
