// Package kvraft has the interface of the editions from 2018 to 2024.
package kvraft

import (
	"bytes"
	"encoding/gob"

	"course/labrpc"
	"course/raftapi"
	"course/rsm"
	tester "course/tester1"
)

type Args struct {
	Kind, Key, Value string
	Clerk, Seq       int64
}

type Reply struct {
	OK    bool
	Value string
}

type store struct {
	Values map[string]string
	Done   map[int64]int64
	Seen   []int64
}

func (s *store) Apply(request interface{}) interface{} {
	args := request.(Args)
	if rsm.Has("bug-keeps-requests") {
		s.Seen = append(s.Seen, args.Seq)
	}
	if args.Kind != "Get" && args.Seq > s.Done[args.Clerk] {
		if s.Done[args.Clerk] = args.Seq; args.Kind == "Put" {
			s.Values[args.Key] = ""
		}
		s.Values[args.Key] += args.Value
	}
	return s.Values[args.Key]
}

func (s *store) Snapshot() []byte {
	var data bytes.Buffer
	saved := *s
	if rsm.Has("bug-snapshot-forgets-clerks") {
		saved.Done = nil
	}
	gob.NewEncoder(&data).Encode(saved)
	return data.Bytes()
}

func (s *store) Restore(data []byte) {
	*s = store{Values: map[string]string{}, Done: map[int64]int64{}}
	gob.NewDecoder(bytes.NewReader(data)).Decode(s)
}

type KVServer struct {
	rf    raftapi.Raft
	rsm   *rsm.RSM
	store store
}

func (kv *KVServer) Do(args *Args, reply *Reply) {
	if rsm.Has("unwritten-service") {
		return
	}
	if _, leads := kv.rf.GetState(); leads && args.Kind == "Get" && rsm.Has("bug-reads-locally") {
		kv.rsm.Lock()
		defer kv.rsm.Unlock()
		*reply = Reply{true, kv.store.Values[args.Key]} // local read
	} else if result, ok := kv.rsm.Submit(*args); ok {
		*reply = Reply{true, result.(string)}
	}
}

func StartKVServer(servers []*labrpc.ClientEnd, me int, persister *tester.Persister, maxraftstate int) *KVServer {
	gob.Register(Args{})
	kv := new(KVServer)
	kv.store.Restore(nil)
	kv.rsm = rsm.Make(servers, me, persister, maxraftstate, &kv.store)
	kv.rf = kv.rsm.Raft
	return kv
}
