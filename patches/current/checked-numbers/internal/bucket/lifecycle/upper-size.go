// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package lifecycle

import (
	"cmp"
	"encoding/xml"
)

// writtenUpperSize turns an ObjectSizeLessThan of 0 into a value that Validate rejects.
// No object is that small, but a filter takes 0 for no limit, and would select all.
func writtenUpperSize(size int64) int64 { return cmp.Or(size, -1) }

// UnmarshalXML tells an ObjectSizeLessThan of 0 from none.
func (a *And) UnmarshalXML(d *xml.Decoder, start xml.StartElement) error {
	var written struct {
		ObjectSizeGreaterThan int64
		ObjectSizeLessThan    *int64
		Prefix                Prefix
		Tags                  []Tag `xml:"Tag"`
	}
	if err := d.DecodeElement(&written, &start); err != nil {
		return err
	}
	*a = And{XMLName: start.Name, ObjectSizeGreaterThan: written.ObjectSizeGreaterThan, Prefix: written.Prefix, Tags: written.Tags}
	if written.ObjectSizeLessThan != nil {
		a.ObjectSizeLessThan = writtenUpperSize(*written.ObjectSizeLessThan)
	}
	return nil
}
