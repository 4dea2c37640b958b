// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package event

import "fmt"

// checkDuplicates fails if a queue repeats an earlier one. One without a region stands for every region.
func checkDuplicates(queues []Queue) error {
	type identity struct {
		arn  ARN
		rest string
	}
	earlier := make(map[identity]int, len(queues))
	for index, queue := range queues {
		rest := fmt.Sprintf("%q %q %d", queue.ID, queue.Filter.RuleList.Rules, queue.Events)
		for _, arn := range []ARN{queue.ARN, {TargetID: queue.ARN.TargetID}} {
			if first, found := earlier[identity{arn, rest}]; found {
				return &ErrDuplicateQueueConfiguration{queues[first]}
			}
		}
		earlier[identity{queue.ARN, rest}] = index
	}
	return nil
}
