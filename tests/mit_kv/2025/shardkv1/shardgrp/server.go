// Package shardgrp is a replica group of the editions since 2025.
package shardgrp

import (
	"bytes"
	"encoding/gob"

	"course/labrpc"
	"course/rpc"
	"course/rsm"
	"course/shardkv1/shardcfg"
	tester "course/tester1"
)

// A request without a Step comes from a Clerk.
type Request struct {
	rpc.Args
	Step       string // Freeze, Install or Delete.
	Shard, Num int
	Data       rpc.Store
}

type Response struct {
	rpc.Reply
	Data rpc.Store
}

type Shard struct {
	Num    int
	Served bool
	Data   rpc.Store
}

type shards [shardcfg.NShards]Shard

func clone(data rpc.Store) rpc.Store {
	copied := rpc.Store{}
	for key, value := range data {
		copied[key] = value
	}
	return copied
}

func (all *shards) isMoving() bool {
	for _, s := range all {
		if !s.Served && s.Data != nil {
			return true
		}
	}
	return false
}

func (all *shards) Apply(request interface{}) interface{} {
	r := request.(Request)
	s, done := &all[r.Shard], rpc.Reply{Err: "OK"}
	switch {
	case r.Step == "" && (!s.Served || rsm.Has("bug-pauses-all-shards") && all.isMoving()):
		return Response{Reply: rpc.Reply{Err: "ErrWrongGroup"}}
	case r.Step == "":
		s.Data = clone(s.Data)
		return Response{Reply: s.Data.Apply(r.Args)}
	case r.Step == "Install" && (r.Num > s.Num || rsm.Has("bug-installs-again")):
		*s = Shard{r.Num, true, r.Data}
	case r.Step == "Freeze" && r.Num >= s.Num:
		s.Num, s.Served = r.Num, false
		return Response{done, s.Data}
	case r.Step == "Delete" && r.Num == s.Num && !rsm.Has("bug-keeps-shards"):
		s.Data = nil
	}
	return Response{Reply: done}
}

func (all *shards) Snapshot() []byte {
	var data bytes.Buffer
	gob.NewEncoder(&data).Encode(all)
	return data.Bytes()
}

func (all *shards) Restore(data []byte) {
	*all = shards{}
	gob.NewDecoder(bytes.NewReader(data)).Decode(all)
}

type KVServer struct{ rsm *rsm.RSM }

func (kv *KVServer) Do(request *Request, response *Response) {
	if result, ok := kv.rsm.Submit(*request); ok {
		*response = result.(Response)
	}
}

func StartServerShardGrp(servers []*labrpc.ClientEnd, gid tester.Tgid, me int, persister *tester.Persister, maxraftstate int) []interface{} {
	gob.Register(Request{})
	all := new(shards)
	for i := range all {
		all[i].Served = gid == 1
	}
	kv := &KVServer{rsm.Make(servers, me, persister, maxraftstate, all)}
	return []interface{}{kv, kv.rsm.Raft}
}

// Send tries each server once. The Err of its result is empty if no leader has replied.
func Send(clnt *tester.Clnt, servers []string, request Request) (response Response, attempts int) {
	for ; response.Err == "" && attempts < len(servers); attempts++ {
		clnt.Call(servers[attempts], "KVServer.Do", &request, &response)
	}
	return response, attempts
}
