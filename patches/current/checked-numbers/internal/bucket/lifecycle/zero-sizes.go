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

// writtenAnd tells a size of 0 from none.
type writtenAnd struct {
	ObjectSizeGreaterThan *int64
	ObjectSizeLessThan    *int64
	Prefix                Prefix `xml:"Prefix,omitempty"`
	Tags                  []Tag  `xml:"Tag,omitempty"`
}

// UnmarshalXML notes the sizes of 0.
func (a *And) UnmarshalXML(d *xml.Decoder, start xml.StartElement) error {
	var written writtenAnd
	if err := d.DecodeElement(&written, &start); err != nil {
		return err
	}
	*a = And{XMLName: start.Name, Prefix: written.Prefix, Tags: written.Tags}
	if size := written.ObjectSizeGreaterThan; size != nil {
		a.ObjectSizeGreaterThan, a.sparesEmpty = *size, *size == 0
	}
	if written.ObjectSizeLessThan != nil {
		a.ObjectSizeLessThan = writtenUpperSize(*written.ObjectSizeLessThan)
	}
	return nil
}

// MarshalXML keeps an ObjectSizeGreaterThan of 0.
func (a And) MarshalXML(e *xml.Encoder, start xml.StartElement) error {
	written := writtenAnd{Prefix: a.Prefix, Tags: a.Tags}
	if a.ObjectSizeGreaterThan != 0 || a.sparesEmpty {
		written.ObjectSizeGreaterThan = &a.ObjectSizeGreaterThan
	}
	if a.ObjectSizeLessThan != 0 {
		written.ObjectSizeLessThan = &a.ObjectSizeLessThan
	}
	return e.EncodeElement(written, start)
}
