// Connects to servers as kube-apiserver does to webhooks, and prints why it rejects each certificate.
package main

import (
	"crypto"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"os"
	"strings"
)

type server struct {
	// Chain and Key are DER, which is base64-encoded in JSON.
	Chain [][]byte
	Key   []byte
	// PEM of the caBundle.
	CABundle string
	Host     string
}

func main() {
	var servers map[string]server
	if err := json.NewDecoder(os.Stdin).Decode(&servers); err != nil {
		panic(err)
	}
	results := map[string]string{}
	for name, target := range servers {
		results[name] = ""
		if err := connect(target); err != nil {
			results[name], _, _ = strings.Cut(err.Error(), ": current time")
		}
	}
	if err := json.NewEncoder(os.Stdout).Encode(results); err != nil {
		panic(err)
	}
}

func connect(to server) error {
	key, err := x509.ParsePKCS8PrivateKey(to.Key)
	if err != nil {
		return err
	}
	certificate := tls.Certificate{Certificate: to.Chain, PrivateKey: key.(crypto.PrivateKey)}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM([]byte(to.CABundle))
	listener, err := tls.Listen("tcp", "127.0.0.1:0", &tls.Config{Certificates: []tls.Certificate{certificate}})
	if err != nil {
		return err
	}
	defer listener.Close()
	go func() {
		if connection, err := listener.Accept(); err == nil {
			connection.(*tls.Conn).Handshake()
		}
	}()
	connection, err := tls.Dial("tcp", listener.Addr().String(), &tls.Config{RootCAs: roots, ServerName: to.Host})
	if err != nil {
		return err
	}
	return connection.Close()
}
