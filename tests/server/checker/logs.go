// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"fmt"
	"os"
	"regexp"
	"strings"
)

// MinIO recovers from most panics, and the race detector does not stop a server.
var crashReport = regexp.MustCompile(`\bpanic(:| recovered| serving|\()|^fatal error: |\bcritical: "|WARNING: DATA RACE`)

const excerptLines = 30

func (c *cluster) logPath(n *node) string { return fmt.Sprintf("%s/node%d.log", c.directory, n.id) }

func (c *cluster) checkLogs() {
	for _, n := range c.nodes {
		log, err := os.ReadFile(c.logPath(n))
		must(err)
		if excerpt := firstCrashReport(string(log)); excerpt != "" {
			c.history.violate(crashInLog, "node%d.log, %s", n.id, excerpt)
		}
	}
}

func firstCrashReport(log string) string {
	lines := strings.Split(log, "\n")
	for index, line := range lines {
		if crashReport.MatchString(line) {
			return fmt.Sprintf("line %d: %s", index+1, strings.Join(lines[index:min(index+excerptLines, len(lines))], "\n    "))
		}
	}
	return ""
}
