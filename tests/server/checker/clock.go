// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"bytes"
	"debug/elf"
	"debug/gosym"
	"encoding/binary"
	"fmt"
	"os"
	"time"
)

// wallEpoch is the constant that Go's time.Now adds to the kernel's time: the seconds from 1885 to
// 1970. Overwriting it in a running server shifts that server's wall clock, but not its monotonic
// clock. libfaketime and time namespaces cannot do this for a Go binary.
const wallEpoch = 2682288000

// clockAddress returns the address of the constant wallEpoch in the server's amd64 code for time.Now.
func clockAddress(path string) int64 {
	file, err := elf.Open(path)
	must(err)
	defer file.Close()
	text, lines := file.Section(".text"), file.Section(".gopclntab")
	if text == nil || lines == nil {
		abort("%s is not a Go binary", path)
	}
	data, err := lines.Data()
	must(err)
	table, err := gosym.NewTable(nil, gosym.NewLineTable(data, text.Addr))
	must(err)
	function := table.LookupFunc("time.Now")
	if function == nil {
		abort("%s has no time.Now", path)
	}
	code := make([]byte, function.End-function.Entry)
	_, err = text.ReadAt(code, int64(function.Entry-text.Addr))
	must(err)
	constant := binary.LittleEndian.AppendUint32(nil, wallEpoch)
	if bytes.Count(code, constant) != 1 {
		abort("time.Now of %s is not what clock.go expects; leave the fault clock-skew out", path)
	}
	return int64(function.Entry) + int64(bytes.Index(code, constant))
}

// setClock shifts the wall clock of a running server by whole seconds.
func setClock(pid int, path string, skew time.Duration) {
	address := clockAddress(path)
	memory, err := os.OpenFile(fmt.Sprintf("/proc/%d/mem", pid), os.O_WRONLY, 0)
	must(err)
	defer memory.Close()
	_, err = memory.WriteAt(binary.LittleEndian.AppendUint32(nil, uint32(wallEpoch+int64(skew/time.Second))), address)
	must(err)
}
