// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"io"
	"os"

	"golang.org/x/sys/unix"
)

const (
	driveBytes = 16 << 30 // The image is sparse.
	// The ioctl that shuts XFS down, and its flag to skip flushing the log (XFS_IOC_GOINGDOWN and
	// XFS_FSOP_GOING_FLAGS_NOLOGFLUSH in xfs_fs.h).
	xfsShutdown, xfsNoLogFlush = 0x8004587d, 2
)

// A drive is the mount point of an XFS image on a loop device.
type drive string

func (d drive) image() string { return string(d) + ".img" }

func (d drive) format() {
	must(os.MkdirAll(string(d), 0o700))
	must(os.RemoveAll(d.image()))
	must(os.WriteFile(d.image(), nil, 0o600))
	must(os.Truncate(d.image(), driveBytes))
	run("mkfs.xfs", "-q", "-l", "size=64m", d.image())
}

func (d drive) mount()   { run("mount", "-o", "loop,noatime", d.image(), string(d)) }
func (d drive) unmount() { run("umount", string(d)) }

// cutPower shuts the file system down without flushing its log, so unsynced data is lost.
func (d drive) cutPower() {
	root, err := os.Open(string(d))
	must(err)
	defer root.Close()
	must(unix.IoctlSetPointerInt(int(root.Fd()), xfsShutdown, xfsNoLogFlush))
}

func (d drive) filler() string { return string(d) + "/filler" }

// fill allocates all free blocks. They are not written, so the image does not grow.
func (d drive) fill() {
	file, err := os.OpenFile(d.filler(), os.O_CREATE|os.O_WRONLY, 0o600)
	must(err)
	defer file.Close()
	size, err := file.Seek(0, io.SeekEnd)
	must(err)
	for step := int64(driveBytes / 2); step >= 4096; {
		if err := unix.Fallocate(int(file.Fd()), 0, size, step); err == nil {
			size += step
		} else if err == unix.ENOSPC {
			step /= 2
		} else if err != unix.EINTR {
			must(err)
		}
	}
}

func (d drive) release() {
	must(os.Truncate(d.filler(), 0)) // XFS frees a removed file only in the background.
	must(os.Remove(d.filler()))
	run("sync", "--file-system", string(d)) // A power loss must not bring the file back.
}

func (d drive) snapshot() {
	d.unmount()
	run("cp", "--sparse=always", d.image(), d.image()+".snapshot")
	d.mount()
}

// rollBack mounts a copy of the snapshot, and keeps the current image for rollForward.
func (d drive) rollBack() {
	d.unmount()
	must(os.Rename(d.image(), d.image()+".current"))
	run("cp", "--sparse=always", d.image()+".snapshot", d.image())
	d.mount()
}

func (d drive) rollForward() {
	d.unmount()
	must(os.Rename(d.image()+".current", d.image()))
	d.mount()
}
