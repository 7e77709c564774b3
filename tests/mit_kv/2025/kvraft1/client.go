// Package kvraft has the interface of the editions since 2025.
package kvraft

import (
	"bytes"
	"encoding/gob"

	"course/labrpc"
	"course/rpc"
	"course/rsm"
	tester "course/tester1"
)

type (
	Args  = rpc.Args
	Reply = rpc.Reply
	store rpc.Store
)

func (s *store) Apply(request interface{}) interface{} { return rpc.Store(*s).Apply(request.(Args)) }

func (s *store) Snapshot() []byte {
	var data bytes.Buffer
	gob.NewEncoder(&data).Encode(s)
	return data.Bytes()
}

func (s *store) Restore(data []byte) {
	*s = store{}
	gob.NewDecoder(bytes.NewReader(data)).Decode(s)
}

type KVServer struct{ rsm *rsm.RSM }

func (kv *KVServer) Do(args *Args, reply *Reply) {
	if result, ok := kv.rsm.Submit(*args); ok {
		*reply = result.(Reply)
	}
}

func StartKVServer(servers []*labrpc.ClientEnd, gid, me int, persister *tester.Persister, maxraftstate int) []interface{} {
	gob.Register(Args{})
	kv := &KVServer{rsm.Make(servers, me, persister, maxraftstate, &store{})}
	return []interface{}{kv, kv.rsm.Raft}
}

type Clerk struct {
	clnt    *tester.Clnt
	servers []string
	leader  int
}

func MakeClerk(clnt *tester.Clnt, servers []string) *Clerk {
	return &Clerk{clnt: clnt, servers: servers}
}

func (ck *Clerk) do(args Args) Reply {
	for unsure := false; ; ck.leader = (ck.leader + 1) % len(ck.servers) {
		var reply Reply
		answered := ck.clnt.Call(ck.servers[ck.leader], "KVServer.Do", &args, &reply)
		if reply.Err == "ErrVersion" && unsure || args.IsPut && !answered && rsm.Has("bug-gives-up") {
			return Reply{Err: "ErrMaybe"}
		} else if reply.Err != "" {
			return reply
		}
		unsure = unsure || !answered || !rsm.Has("bug-trusts-wrong-leader")
	}
}

func (ck *Clerk) Get(key string) (string, rpc.Tversion, rpc.Err) {
	reply := ck.do(Args{Key: key})
	return reply.Value, reply.Version, reply.Err
}

func (ck *Clerk) Put(key, value string, version rpc.Tversion) rpc.Err {
	if rsm.Has("bug-sends-no-put") {
		return "ErrMaybe" // unsent
	}
	err := ck.do(Args{IsPut: true, Key: key, Value: value, Version: version}).Err
	if rsm.Has("bug-always-maybe") {
		err = "ErrMaybe"
	}
	return err // returned
}
