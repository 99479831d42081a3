// The benchmark's webhook for controller-runtime. It runs without a manager, so it needs no cluster.
package main

import (
	"flag"
	"fmt"
	"os"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"
	"sigs.k8s.io/controller-runtime/pkg/manager/signals"
	"sigs.k8s.io/controller-runtime/pkg/webhook"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"
)

func main() {
	certDir := flag.String("cert-dir", "", "directory with tls.crt and tls.key")
	port := flag.Int("port", 9443, "port to listen on")
	flag.Parse()
	// The default level, info, doesn't log requests. Use stdout to keep startup logs out of the benchmark's output.
	log.SetLogger(zap.New(zap.WriteTo(os.Stdout)))

	scheme := runtime.NewScheme()
	utilruntime.Must(corev1.AddToScheme(scheme))
	server := webhook.NewServer(webhook.Options{Host: "127.0.0.1", Port: *port, CertDir: *certDir})
	server.Register("/mutate/pods.gatewright.dev", admission.WithDefaulter(scheme, podDefaulter{}))
	server.Register("/validate/pods.gatewright.dev", admission.WithValidator(scheme, podValidator{}))
	go reportReady(server)
	utilruntime.Must(server.Start(signals.SetupSignalHandler()))
}

func reportReady(server webhook.Server) {
	for server.StartedChecker()(nil) != nil {
		time.Sleep(10 * time.Millisecond)
	}
	fmt.Println("listening")
}
