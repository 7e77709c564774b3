// counter MODE [PATH]: a unique-ids node that keeps a counter in a file. It syncs if MODE is "fsync".
package main

import (
	"encoding/json"
	"fmt"
	"os"
)

func count(mode, path string) (number int) {
	file, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		panic(err)
	}
	defer file.Close()
	fmt.Fscan(file, &number)
	number++
	file.WriteAt([]byte(fmt.Sprint(number)), 0)
	if mode == "fsync" {
		file.Sync()
	}
	return number
}

func main() {
	arguments := append(os.Args[1:], "counter")
	var request struct {
		Src, Dest string
		Body      map[string]any
	}
	for input := json.NewDecoder(os.Stdin); input.Decode(&request) == nil; {
		reply := map[string]any{"type": fmt.Sprint(request.Body["type"], "_ok"), "in_reply_to": request.Body["msg_id"]}
		if request.Body["type"] == "generate" {
			reply["id"] = []any{request.Dest, count(arguments[0], arguments[1])}
		}
		json.NewEncoder(os.Stdout).Encode(map[string]any{"src": request.Dest, "dest": request.Src, "body": reply})
	}
}
