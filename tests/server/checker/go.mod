module checker

go 1.27.0

require (
	github.com/anishathalye/porcupine v1.3.1
	github.com/secure-io/sio-go v0.3.1
	golang.org/x/crypto v0.62.0
	golang.org/x/sys v0.51.0
)
