// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package deadlineconn

import "net"

// NetConn returns the wrapped connection, as tls.Conn does.
func (c *DeadlineConn) NetConn() net.Conn { return c.Conn }
