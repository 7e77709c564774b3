// Package shardctrler is the controller of the editions since 2025, which moves the shards itself.
package shardctrler

import (
	"encoding/json"
	"time"

	kvsrv "course/kvsrv1"
	"course/rpc"
	"course/rsm"
	"course/shardkv1/shardcfg"
	"course/shardkv1/shardgrp"
	tester "course/tester1"
)

type ShardCtrler struct{ clnt *tester.Clnt }

func MakeShardCtrler(clnt *tester.Clnt) *ShardCtrler { return &ShardCtrler{clnt} }

func (sck *ShardCtrler) read(key string) (config *shardcfg.ShardConfig) {
	json.Unmarshal([]byte(kvsrv.Do(sck.clnt, rpc.Args{Key: key}).Value), &config)
	return config
}

// A key's version is the number of its configuration, so only one write for each number succeeds.
func (sck *ShardCtrler) write(key string, config *shardcfg.ShardConfig) {
	text, _ := json.Marshal(config)
	kvsrv.Do(sck.clnt, rpc.Args{IsPut: true, Key: key, Value: string(text), Version: rpc.Tversion(config.Num - 1)})
}

// send gives up once another controller has finished the change, because the group may have left.
func (sck *ShardCtrler) send(servers []string, request shardgrp.Request) rpc.Store {
	for ; sck.Query().Num < request.Num || rsm.Has("bug-never-gives-up"); time.Sleep(50 * time.Millisecond) {
		if response, _ := shardgrp.Send(sck.clnt, servers, request); response.Err != "" {
			return response.Data
		}
	}
	return nil
}

func (sck *ShardCtrler) finishChange() {
	current, next := sck.read("current"), sck.read("next")
	if next.Num != current.Num+1 {
		return
	}
	for shard, from := range current.Shards {
		if to := next.Shards[shard]; to != from {
			data := sck.send(current.Groups[from], shardgrp.Request{Step: "Freeze", Shard: shard, Num: next.Num})
			sck.send(next.Groups[to], shardgrp.Request{Step: "Install", Shard: shard, Num: next.Num, Data: data})
			sck.send(current.Groups[from], shardgrp.Request{Step: "Delete", Shard: shard, Num: next.Num})
		}
	}
	sck.write("current", next)
}

func (sck *ShardCtrler) InitController() {
	if !rsm.Has("unwritten-recovery") {
		sck.finishChange()
	}
}

func (sck *ShardCtrler) InitConfig(config *shardcfg.ShardConfig) {
	sck.write("next", config)
	sck.write("current", config)
}

func (sck *ShardCtrler) ChangeConfigTo(config *shardcfg.ShardConfig) {
	sck.write("next", config)
	sck.finishChange()
}

func (sck *ShardCtrler) Query() *shardcfg.ShardConfig { return sck.read("current") }
