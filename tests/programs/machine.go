// A unique-ids node that relies on its process ID, and on other things that WASI lacks.
package main

import (
	"encoding/json"
	"fmt"
	"net"
	"os"
	"os/user"
	"time"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func main() {
	machine := fmt.Sprint(must(os.Executable()), must(user.Current()).Username,
		must(time.LoadLocation("Asia/Tokyo")), must(net.Interfaces())[0].HardwareAddr)
	must(must(os.Create("file")).WriteString(machine))
	if _, err := must(os.Open("file")).WriteString("x"); err == nil {
		panic("a read-only file accepted a write")
	}
	input := json.NewDecoder(os.Stdin)
	for count := 0; ; count++ {
		var request struct {
			Src, Dest string
			Body      map[string]any
		}
		if input.Decode(&request) != nil {
			return
		}
		body := map[string]any{"type": "init_ok", "in_reply_to": request.Body["msg_id"]}
		if request.Body["type"] == "generate" {
			body["type"], body["id"] = "generate_ok", fmt.Sprint(os.Getpid(), "-", count)
		}
		json.NewEncoder(os.Stdout).Encode(map[string]any{"src": request.Dest, "dest": request.Src, "body": body})
	}
}
