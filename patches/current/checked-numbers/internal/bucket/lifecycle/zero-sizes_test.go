// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package lifecycle

import (
	"encoding/xml"
	"testing"
)

func TestLowerSizeOfZeroSparesEmptyObjectsAlsoAfterItIsStored(t *testing.T) {
	const zero, tag = "<ObjectSizeGreaterThan>0</ObjectSizeGreaterThan>", "<Tag><Key>a</Key><Value>b</Value></Tag>"
	for inner, selectsEmpty := range map[string]bool{
		zero: false, tag + zero: false, "<And>" + zero + "</And>": false,
		"<And><Prefix>a</Prefix>" + tag + zero + "</And>": false,
		"<And><Prefix>a</Prefix>" + tag + "</And>":        true, "": true,
	} {
		text := []byte("<Filter>" + inner + "</Filter>")
		for range 2 {
			var filter Filter
			err := xml.Unmarshal(text, &filter)
			if err != nil || filter.Validate() != nil || filter.BySize(0) != selectsEmpty || !filter.BySize(1) {
				t.Fatalf("%s: %v, %v", text, err, filter.Validate())
			}
			if text, err = xml.Marshal(filter); err != nil {
				t.Fatal(err)
			}
		}
	}
}
