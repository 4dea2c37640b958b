// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"crypto/tls"
	"encoding/base64"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync/atomic"
	"syscall"
	"time"
)

const (
	rootUser, rootPassword = "checker", "checker-password"
	stopTimeout            = time.Minute
)

// A layout is the size of the test cluster. Each pool has `sets` erasure sets, and each set has
// `drives` drives on each of `nodes` nodes.
type layout struct {
	nodes, drives, sets, pools, parity int
	ownHosts                           bool // each pool has its own nodes
}

var layouts = map[string]layout{
	"3x1":    {nodes: 3, drives: 1, sets: 1, pools: 1, parity: 1},
	"4x2":    {nodes: 4, drives: 2, sets: 1, pools: 1, parity: 4},
	"2sets":  {nodes: 3, drives: 1, sets: 2, pools: 1, parity: 1},
	"2pools": {nodes: 3, drives: 1, sets: 1, pools: 2, parity: 1},
	"6hosts": {nodes: 3, drives: 1, sets: 1, pools: 2, parity: 1, ownHosts: true},
}

type node struct {
	*host
	id      int
	url     string
	binary  string
	drives  []drive
	system  drive // has the queue of events; only a power loss affects it
	skew    time.Duration
	process *process // nil while the node is down
}

type process struct {
	*os.Process
	ending atomic.Bool
	ended  chan struct{}
}

type cluster struct {
	nodes        []*node
	client       *client
	history      *History
	receiver     receiver
	directory    string
	pools        [][]string
	arguments    []string
	environment  []string
	degraded     bool // redundancy was not restored, so more faults would prove nothing
	beyondParity bool // some objects may be lost, so their repair may fail
}

// newCluster prepares hosts and drives with the collection's settings. It does not start the
// servers.
func newCluster(o options, directory string, history *History) *cluster {
	c := &cluster{directory: directory, history: history}
	scheme := "http"
	if o.tls {
		scheme = "https"
	}
	createBridge()
	c.receiver.listen()
	pools := make([][]string, o.layout.pools)
	for pool := range pools {
		if pool == 0 || o.layout.ownHosts {
			for range o.layout.nodes {
				id := len(c.nodes) + 1
				n := &node{host: newHost(id), id: id, binary: o.binary}
				n.url = fmt.Sprintf("%s://%s:9000", scheme, n.address)
				n.system = drive(fmt.Sprintf("%s/node%d-system", directory, id))
				n.system.format()
				n.system.mount()
				c.nodes = append(c.nodes, n)
			}
		}
		// MinIO cuts the list into sets, so the nodes alternate.
		for index := range o.layout.sets * o.layout.drives {
			for _, n := range c.nodes[len(c.nodes)-o.layout.nodes:] {
				d := drive(fmt.Sprintf("%s/node%d-pool%d-drive%d", directory, n.id, pool+1, index+1))
				d.format()
				d.mount()
				n.drives = append(n.drives, d)
				pools[pool] = append(pools[pool], n.url+string(d))
			}
		}
	}

	certificates := filepath.Join(directory, "certs")
	var trust *tls.Config
	if o.tls {
		trust = writeCertificate(certificates, c.nodes)
	}
	c.client = newClient(trust)
	c.arguments = []string{"server", "--certs-dir", certificates}
	if len(pools) == 1 {
		c.arguments = append(c.arguments, pools[0]...)
	} else {
		c.arguments = append(c.arguments, "--config", c.configure(pools))
	}
	c.environment = []string{
		"HOME=" + directory,
		"MINIO_ROOT_USER=" + rootUser,
		"MINIO_ROOT_PASSWORD=" + rootPassword,
		"MINIO_UPDATE=off",
		"MINIO_BROWSER=off",
		"MINIO_STORAGE_CLASS_INLINE_BLOCK=0",
		fmt.Sprintf("MINIO_STORAGE_CLASS_STANDARD=EC:%d", o.layout.parity),
		fmt.Sprintf("MINIO_ERASURE_SET_DRIVE_COUNT=%d", o.layout.nodes*o.layout.drives),
		"AWS_EC2_METADATA_DISABLED=true",
	}
	c.environment = append(c.environment, receiverSettings...)
	if o.inline {
		c.environment = append(c.environment, "ORACLE1_INLINE_OBJECTS=on")
	}
	if o.encrypt {
		key := base64.StdEncoding.EncodeToString(content("key", 32))
		c.environment = append(c.environment, "MINIO_KMS_SECRET_KEY=checker:"+key, "MINIO_KMS_AUTO_ENCRYPTION=on")
	}
	return c
}

// start starts the servers without waiting until they are ready.
func (c *cluster) start(nodes ...*node) {
	for _, n := range nodes {
		log, err := os.OpenFile(c.logPath(n), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
		must(err)
		fmt.Fprintf(log, "=== %.1f s (%s): the checker starts %s\n", now().Seconds(), time.Now().UTC().Format(time.TimeOnly), n.binary)
		command := exec.Command(n.binary, c.arguments...)
		command.Dir, command.Env, command.Stdout, command.Stderr = string(n.system), c.environment, log, log
		n.inside(func() { must(command.Start()) })
		log.Close()
		p := &process{Process: command.Process, ended: make(chan struct{})}
		n.process = p
		go func() {
			err := command.Wait()
			if !p.ending.Load() {
				c.history.violate(serverFailed, "node %d exited by itself: %v", n.id, err)
			}
			close(p.ended)
		}()
		if n.skew != 0 {
			time.Sleep(200 * time.Millisecond) // Start returns before the kernel has mapped the code.
			setClock(p.Pid, n.binary, n.skew)
		}
	}
}

func (c *cluster) signal(signal syscall.Signal, nodes ...*node) {
	for _, n := range nodes {
		if n.process != nil {
			_ = n.process.Signal(signal) // A server that has exited is reported by start.
		}
	}
}

// stop signals the servers, and kills any that do not exit in time, as systemd does.
func (c *cluster) stop(signal syscall.Signal, nodes ...*node) {
	for _, n := range nodes {
		if n.process != nil {
			n.process.ending.Store(true)
		}
	}
	c.signal(signal, nodes...)
	for _, n := range nodes {
		if n.process == nil {
			continue
		}
		select {
		case <-n.process.ended:
		case <-time.After(stopTimeout):
			c.signal(syscall.SIGKILL, n)
			<-n.process.ended
		}
		n.process = nil
	}
}

func (c *cluster) cutPower(nodes ...*node) {
	// Freeze the servers first, so that none can react to its drive's shutdown, as in a real power loss.
	c.signal(syscall.SIGSTOP, nodes...)
	eachDisk(nodes, drive.cutPower)
	c.stop(syscall.SIGKILL, nodes...)
	eachDisk(nodes, drive.unmount)
	eachDisk(nodes, drive.mount)
}

// eachDisk is eachDrive, and includes the system disks.
func eachDisk(nodes []*node, action func(drive)) {
	eachDrive(nodes, action)
	for _, n := range nodes {
		action(n.system)
	}
}

func ids(nodes []*node) (numbers []int) {
	for _, n := range nodes {
		numbers = append(numbers, n.id)
	}
	return numbers
}

func (c *cluster) except(absent *node) (others []*node) {
	for _, n := range c.nodes {
		if n != absent {
			others = append(others, n)
		}
	}
	return others
}
