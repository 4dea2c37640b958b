// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

// The checker runs concurrent clients against a real MinIO cluster, injects faults, and checks the
// recorded history for lost writes, wrong responses and rejected requests.
//
// Exit status: 0 no violation, 1 violations, 2 the test setup itself failed.
package main

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

type options struct {
	binary, oldBinary string
	layout            layout
	tls, encrypt      bool
	inline, keep      bool
	shrink            bool
	seed              uint64
	duration          time.Duration
	clients           int
	faults            []string
	directory         string
}

func parseOptions() options {
	var o options
	flag.StringVar(&o.binary, "binary", os.Getenv("MINIO_BINARY"), "the server to check")
	flag.StringVar(&o.oldBinary, "old", "", "start with this server, and add rolling updates to -binary and back")
	layoutName := flag.String("layout", "3x1", "nodes x drives: 3x1 or 4x2; twice 3x1: 2sets, 2pools or 6hosts")
	parity := flag.Int("parity", 0, "parity drives (default: MinIO's default for the layout)")
	flag.BoolVar(&o.tls, "tls", false, "use TLS")
	flag.BoolVar(&o.encrypt, "encrypt", false, "encrypt all objects at rest")
	flag.BoolVar(&o.inline, "inline", true, "let patched builds store small objects inside their metadata")
	flag.BoolVar(&o.keep, "keep", false, "keep logs, history and drives also without a violation")
	flag.BoolVar(&o.shrink, "decommission", false, "after the faults, empty the first pool under load and remove it")
	flag.Uint64Var(&o.seed, "seed", rand.Uint64N(1_000_000), "selects faults and operations (default: random)")
	flag.DurationVar(&o.duration, "duration", 2*time.Minute, "of the load; it lasts until each fault was injected once")
	flag.IntVar(&o.clients, "clients", 6, "concurrent clients")
	faults := flag.String("faults", strings.Join(defaultFaults(), ","), "also: none, second-failure, three-in-a-row, rebalance")
	flag.StringVar(&o.directory, "dir", os.TempDir(), "where the run's directory is created")
	flag.Parse()

	var known bool
	if o.layout, known = layouts[*layoutName]; !known {
		abort("unknown layout %q", *layoutName)
	}
	if *parity > 0 {
		o.layout.parity = *parity
	}
	o.faults = strings.Split(*faults, ",")
	for _, name := range o.faults {
		if faultsByName[name] == nil || name == "update" && o.oldBinary == "" {
			abort("unknown fault %q, or it needs -old", name)
		}
	}
	if (o.shrink || slices.Contains(o.faults, "rebalance")) && *layoutName != "2pools" {
		abort("a decommission or rebalance needs -layout=2pools")
	}
	if o.binary == "" {
		abort("name the server with -binary or MINIO_BINARY")
	}
	// The servers run in directories of their own.
	for _, path := range []*string{&o.binary, &o.oldBinary, &o.directory} {
		if absolute, err := filepath.Abs(*path); err == nil && *path != "" {
			*path = absolute
		}
	}
	return o
}

func main() {
	o := parseOptions()
	enterSandbox()
	directory, err := os.MkdirTemp(o.directory, "checker-")
	must(err)
	logf("seed %d, layout %+v, TLS %t, encryption %t, in %s", o.seed, o.layout, o.tls, o.encrypt, directory)

	setSize := o.layout.nodes * o.layout.drives
	history := &History{ListsFailedWrites: setSize-o.layout.parity > (setSize+1)/2, WithOldBuild: o.oldBinary != ""}
	cluster := newCluster(o, directory, history)
	load := newLoad(o, cluster, history)
	nemesis := newNemesis(o, cluster, load, history)
	nemesis.run()
	cluster.awaitEvents()
	if o.shrink {
		nemesis.removePool()
	}
	nemesis.readWithEachNodeDown()
	eachDisk(cluster.nodes, drive.unmount)
	cluster.checkLogs()

	violations := checkHistory(history)
	report(os.Stdout, history, violations, 3)
	if len(violations) > 0 || o.keep {
		saveReport(directory, history, violations)
		fmt.Println("The full report, the history, the logs and the drive images are in", directory)
	} else {
		must(os.RemoveAll(directory))
	}
	os.Exit(min(len(violations), 1))
}

func logf(format string, values ...any) {
	fmt.Printf("%7.1f s  %s\n", now().Seconds(), fmt.Sprintf(format, values...))
}

// abort exits because the test setup failed. No cleanup is needed: the kernel removes the servers
// and mounts together with the process's namespaces.
func abort(format string, values ...any) {
	fmt.Fprintf(os.Stderr, "checker: "+format+"\n", values...)
	os.Exit(2)
}

func must(err error) {
	if err != nil {
		abort("%v", err)
	}
}
