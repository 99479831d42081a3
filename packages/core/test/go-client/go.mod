module gatewright.dev/tools/go-client

go 1.27.0
