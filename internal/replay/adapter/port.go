package adapter

import (
	"fmt"
	"io"
	"math/rand/v2"
	"net"
)

// Servers' ports lie below the range that the kernel assigns by default, so no proxy or outgoing connection
// takes one while its server is starting or down.
const (
	firstPort = 20000
	portCount = 6000
)

// reservePort returns a free TCP port that no dlock chooses again until the reservation is closed.
// The reservation is the UDP port portCount higher: it excludes other processes and users, and ends with dlock.
func reservePort() (int, io.Closer, error) {
	var last error
	offset := rand.IntN(portCount)
	for i := range portCount {
		port := firstPort + (offset+i)%portCount
		reservation, err := net.ListenUDP("udp4", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1), Port: port + portCount})
		if err == nil {
			if err = tryBind(port); err == nil {
				return port, reservation, nil
			}
			closeAll(reservation)
		}
		last = err
	}
	return 0, nil, fmt.Errorf("no free loopback port from %d to %d: %w", firstPort, firstPort+portCount-1, last)
}
