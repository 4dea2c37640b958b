// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package event

import (
	"encoding/xml"
	"fmt"
	"strings"
	"testing"
)

func TestDuplicateRulesAreFoundInOnePass(t *testing.T) {
	rule := func(id any, region, rest string) string {
		return fmt.Sprintf("<QueueConfiguration><Id>%v</Id><Queue>arn:minio:sqs:%s:1:webhook</Queue><Event>s3:ObjectCreated:*</Event>%s</QueueConfiguration>", id, region, rest)
	}
	parse := func(rules string) error {
		return xml.Unmarshal([]byte("<NotificationConfiguration>"+rules+"</NotificationConfiguration>"), &Config{})
	}
	filter := "<Filter><S3Key><FilterRule><Name>prefix</Name><Value>a</Value></FilterRule></S3Key></Filter>"
	for rules, refused := range map[string]bool{
		rule(1, "x", "") + rule(2, "x", "") + rule(1, "x", ""):             true,
		rule(1, "", filter) + rule(1, "x", filter):                         true,
		rule(1, "x", "") + rule(1, "", ""):                                 false,
		rule(1, "x", "") + rule(1, "y", ""):                                false,
		rule(1, "", "") + rule(1, "", filter):                              false,
		rule(1, "", "") + rule(1, "", "<Event>s3:ObjectRemoved:*</Event>"): false,
	} {
		if err := parse(rules); (err != nil) != refused {
			t.Errorf("%s: %v", rules, err)
		}
	}
	const count = 1000
	var many strings.Builder
	for id := range count {
		many.WriteString(rule(id, "", ""))
	}
	if allocations := testing.AllocsPerRun(1, func() { _ = parse(many.String()) }); allocations > 200*count {
		t.Errorf("%v allocations for each rule", allocations/count)
	}
}
