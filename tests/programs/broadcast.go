// A broadcast node that floods each new value to its neighbors and retries until they acknowledge it.
// With the argument "no-retry", it sends each value once, so a partition loses values.
// Build it together with starters/go/orrery.go.
package main

import (
	"os"
	"time"
)

var node = NewNode()

func forward(dest string, body Body) {
	node.RPC(dest, body, 500*time.Millisecond, func(_ Message, err *RPCError) {
		if err != nil && os.Args[len(os.Args)-1] != "no-retry" {
			forward(dest, body)
		}
	})
}

func main() {
	values := map[int]bool{}
	var topology map[string][]string
	node.On("topology", func(request Message) {
		request.Get("topology", &topology)
		node.Reply(request, nil)
	})
	node.On("broadcast", func(request Message) {
		if value := request.Int("message"); !values[value] {
			values[value] = true
			node.State(Body{"values": len(values), "newest": value})
			for _, dest := range topology[node.ID] {
				if dest != request.Src {
					forward(dest, Body{"type": "broadcast", "message": value})
				}
			}
		}
		node.Reply(request, nil)
	})
	node.On("read", func(request Message) { node.Reply(request, Body{"messages": SortedKeys(values)}) })
	node.Run()
}
