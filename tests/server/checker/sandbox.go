// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"os"
	"os/exec"
	"runtime"
	"syscall"
)

// Keep main on the process's first thread. That thread stays in the clients' network namespace, and
// lives longer than the child process that enterSandbox starts.
func init() { runtime.LockOSThread() }

// enterSandbox runs this binary again as process 1 of new PID, mount and network namespaces. No
// request can leave them, and the kernel removes the servers and mounts however the run ends.
func enterSandbox() {
	const marker = "CHECKER_SANDBOX"
	if os.Getenv(marker) != "" && os.Getpid() == 1 {
		must(syscall.Mount("proc", "/proc", "proc", 0, ""))
		return
	}
	self, err := os.Executable()
	must(err)
	child := exec.Command(self, os.Args[1:]...)
	child.Env = append(os.Environ(), marker+"=1")
	child.Stdout, child.Stderr = os.Stdout, os.Stderr
	child.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags:   syscall.CLONE_NEWPID | syscall.CLONE_NEWNET,
		Unshareflags: syscall.CLONE_NEWNS, // Go makes all mounts private for this flag.
		Pdeathsig:    syscall.SIGKILL,
	}
	if err := child.Run(); child.ProcessState == nil {
		abort("cannot create namespaces, which needs root: %v", err)
	}
	os.Exit(child.ProcessState.ExitCode())
}

func run(words ...string) {
	if output, err := exec.Command(words[0], words[1:]...).CombinedOutput(); err != nil {
		abort("%v: %v: %s", words, err, output)
	}
}
