// The same node as ids.py. Build it together with starters/go/orrery.go.
package main

import (
	"os"
	"time"
)

func main() {
	node := NewNode()
	var counter int
	var starts []string
	node.On("init", func(request Message) {
		node.After(0, func() { panic("a canceled timer fired") }).Cancel()
		finish := func(Message, *RPCError) { node.Reply(request, nil) }
		loaded := func(reply Message, _ *RPCError) {
			reply.Get("values", &starts)
			if os.Args[len(os.Args)-1] == "no-disk" {
				finish(reply, nil)
			} else {
				node.DiskAppend("start", finish)
			}
		}
		stamped := func(reply Message, _ *RPCError) {
			node.Event("started", Body{"ts": reply.Int("ts"), "wall": node.Wall(), "random": node.Random()})
			node.DiskLoad(loaded)
		}
		read := func(reply Message, _ *RPCError) {
			if reply.Int("value") != 2 {
				panic("lin-kv returned the wrong value")
			}
			node.Timestamp(stamped)
		}
		node.LinKV.Write(node.ID, 1, func(Message, *RPCError) {
			node.LinKV.CAS(node.ID, 1, 2, false, func(Message, *RPCError) { node.LinKV.Read(node.ID, read) })
		})
	})
	node.On("generate", func(request Message) {
		node.After(time.Millisecond, func() {
			counter++
			node.Reply(request, Body{"id": []any{node.ID, len(starts), counter}})
		})
	})
	node.Every(time.Second, func() { node.State(Body{"now": node.Now()}) })
	node.Run()
}
