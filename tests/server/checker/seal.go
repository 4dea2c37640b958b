// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"bytes"
	"crypto/pbkdf2"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"io"

	"github.com/secure-io/sio-go"
	"golang.org/x/crypto/argon2"
)

// Format of the admin API's encrypted bodies: salt, algorithm ID, nonce, ciphertext. The key is
// derived from the caller's secret key.
const (
	saltSize, headerSize = 32, 41

	argon2ChaCha, pbkdf2AES = 1, 2
)

// seal encrypts a request body for the admin API, with the fastest algorithm that the server accepts.
func seal(text string) []byte {
	header := make([]byte, headerSize)
	rand.Read(header)
	header[saltSize] = pbkdf2AES
	key, err := pbkdf2.Key(sha256.New, rootPassword, header[:saltSize], 8192, 32)
	must(err)
	stream, err := sio.AES_256_GCM.Stream(key)
	must(err)
	sealed, err := io.ReadAll(stream.EncryptReader(bytes.NewReader([]byte(text)), header[saltSize+1:], nil))
	must(err)
	return append(header, sealed...)
}

func unseal(data []byte) ([]byte, error) {
	if len(data) < headerSize {
		return nil, errors.New("the admin API's answer is not encrypted")
	}
	algorithm := sio.AES_256_GCM
	if data[saltSize] == argon2ChaCha {
		algorithm = sio.ChaCha20Poly1305
	}
	stream, err := algorithm.Stream(argon2.IDKey([]byte(rootPassword), data[:saltSize], 1, 64*1024, 4, 32))
	if err != nil {
		return nil, err
	}
	return io.ReadAll(stream.DecryptReader(bytes.NewReader(data[headerSize:]), data[saltSize+1:headerSize], nil))
}
