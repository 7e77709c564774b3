// Logs the results of everyday uses of the standard library, which must be the same in a real run and in the simulator.
package main

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"strings"
	"time"
)

func use(name string, results ...any) {
	fmt.Fprintln(os.Stderr, "use", name, results)
}

func main() {
	var text strings.Builder
	log.New(&text, "", log.LstdFlags|log.LUTC|log.Lshortfile).Print("started")
	logged, err := time.Parse("2006/01/02 15:04:05", text.String()[:19])
	use("log", err, time.Since(logged) < 100*time.Second, strings.TrimSpace(text.String()[19:]))

	start := time.Now()
	limited, cancel := context.WithTimeout(context.Background(), 20*time.Millisecond)
	defer cancel()
	<-limited.Done()
	<-time.NewTicker(10 * time.Millisecond).C
	use("timers", limited.Err(), time.Since(start) >= 30*time.Millisecond, time.AfterFunc(time.Hour, cancel).Stop())

	count, err := rand.Read(make([]byte, 8))
	use("random", count, err)

	use("write", os.MkdirAll("data", 0o700), os.WriteFile("data/new", []byte("saved"), 0o600), os.Rename("data/new", "data/state"))
	saved, _ := os.ReadFile("data/state")
	entries, _ := os.ReadDir("data")
	_, err = os.Stat("data/new")
	use("read", string(saved), len(entries), os.IsNotExist(err), os.RemoveAll("data"))

	for input := json.NewDecoder(os.Stdin); ; {
		var message map[string]any
		if input.Decode(&message) != nil {
			return
		}
		body := message["body"].(map[string]any)
		reply := map[string]any{"type": body["type"].(string) + "_ok", "in_reply_to": body["msg_id"], "echo": body["echo"]}
		json.NewEncoder(os.Stdout).Encode(map[string]any{"src": message["dest"], "dest": message["src"], "body": reply})
	}
}
