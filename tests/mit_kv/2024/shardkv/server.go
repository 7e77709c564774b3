// Package shardkv has the interface of the editions from 2018 to 2024. A group pulls its new shards,
// and then lets the previous owner delete them.
package shardkv

import (
	"bytes"
	"encoding/gob"
	"time"

	"course/labrpc"
	"course/raftapi"
	"course/rsm"
	"course/shardctrler"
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

type Shard struct {
	Values map[string]string
	Done   map[int64]int64
}

func (s Shard) clone() Shard {
	c := Shard{map[string]string{}, map[int64]int64{}}
	for key, value := range s.Values {
		c.Values[key] = value
	}
	for clerk, seq := range s.Done {
		c.Done[clerk] = seq
	}
	return c
}

// A Move names a shard that changes its owner in a configuration.
type Move struct{ Num, Shard int }

type Delivery struct {
	OK   bool
	Move Move
	Data Shard
}

type state struct {
	Group    int
	Config   shardctrler.Config
	Owned    map[int]Shard
	Awaited  map[int][]string // The previous owner's servers for each missing shard.
	Outgoing map[Move]Shard
	Requests int
}

func key2shard(key string) int { return int(key[0]) % shardctrler.NShards }

func (s *state) reconfigure(next shardctrler.Config) {
	for shard, owner := range next.Shards {
		switch former := s.Config.Shards[shard]; {
		case former == s.Group && owner != s.Group:
			s.Outgoing[Move{next.Num, shard}] = s.Owned[shard]
			delete(s.Owned, shard)
		case owner == s.Group && former == 0:
			s.Owned[shard] = Shard{}.clone()
		case owner == s.Group && former != s.Group:
			s.Awaited[shard] = s.Config.Groups[former]
		}
	}
	s.Config = next
}

func (s *state) Apply(request interface{}) interface{} {
	switch r := request.(type) {
	case shardctrler.Config:
		if r.Num == s.Config.Num+1 && len(s.Awaited) == 0 {
			s.reconfigure(r)
		}
	case Delivery:
		if r.Move.Num == s.Config.Num && s.Awaited[r.Move.Shard] != nil {
			if rsm.Has("bug-move-forgets-clerks") {
				r.Data.Done = nil
			}
			s.Owned[r.Move.Shard] = r.Data.clone()
			delete(s.Awaited, r.Move.Shard)
		}
	case Move:
		delete(s.Outgoing, r)
	case Args:
		s.Requests++
		shard, owned := s.Owned[key2shard(r.Key)]
		if owned && r.Kind != "Get" && r.Seq > shard.Done[r.Clerk] {
			if shard.Done[r.Clerk] = r.Seq; r.Kind == "Put" {
				shard.Values[r.Key] = ""
			}
			shard.Values[r.Key] += r.Value
		}
		return Reply{owned, shard.Values[r.Key]}
	}
	return nil
}

func (s *state) Snapshot() []byte {
	var data bytes.Buffer
	gob.NewEncoder(&data).Encode(s)
	return data.Bytes()
}

func (s *state) Restore(data []byte) {
	group := s.Group
	*s = state{Owned: map[int]Shard{}, Awaited: map[int][]string{}, Outgoing: map[Move]Shard{}}
	gob.NewDecoder(bytes.NewReader(data)).Decode(s)
	s.Group = group
	for number, shard := range s.Owned {
		s.Owned[number] = shard.clone()
	}
}

type ShardKV struct {
	rf    raftapi.Raft
	rsm   *rsm.RSM
	state state
}

// awaitOtherCommands acts like a handler whose entry was lost, and which waits until the log reaches its index.
func (kv *ShardKV) awaitOtherCommands() {
	const lostEntries = 20
	count := func() int {
		kv.rsm.Lock()
		defer kv.rsm.Unlock()
		return kv.state.Requests
	}
	for before := count(); count() < before+lostEntries; {
		time.Sleep(100 * time.Millisecond)
	}
}

func (kv *ShardKV) Do(args *Args, reply *Reply) {
	kv.rsm.Lock()
	_, owned := kv.state.Owned[key2shard(args.Key)]
	// The trial run ends with configuration 2. It has no faults, so it never loses an entry.
	moved := kv.state.Config.Num > 2 && kv.state.Config.Shards[key2shard(args.Key)] != kv.state.Group
	kv.rsm.Unlock()
	if !owned {
		if moved && rsm.Has("waits-after-move") {
			kv.awaitOtherCommands()
		}
		return
	}
	if result, ok := kv.rsm.Submit(*args); ok {
		*reply, _ = result.(Reply)
	}
}

func (kv *ShardKV) Pull(move *Move, reply *Delivery) {
	kv.rsm.Lock()
	defer kv.rsm.Unlock()
	data, known := kv.state.Outgoing[*move]
	*reply = Delivery{known, *move, data}
}

func (kv *ShardKV) Release(move *Move, _ *Reply) { go kv.rsm.Submit(*move) }

func (kv *ShardKV) pull(move Move, servers []string, makeEnd func(string) *labrpc.ClientEnd) {
	for _, server := range servers {
		var delivery Delivery
		if !makeEnd(server).Call("ShardKV.Pull", &move, &delivery) || !delivery.OK {
			continue
		}
		if _, ok := kv.rsm.Submit(delivery); ok {
			for _, owner := range servers {
				go makeEnd(owner).Call("ShardKV.Release", &move, &Reply{})
			}
		}
		return
	}
}

func (kv *ShardKV) migrate(controller *shardctrler.Clerk, makeEnd func(string) *labrpc.ClientEnd) {
	for seenTerm := 0; ; time.Sleep(80 * time.Millisecond) {
		term, leads := kv.rf.GetState()
		if !leads {
			continue
		} else if term != seenTerm && !rsm.Has("bug-no-entry-in-new-term") {
			seenTerm = term
			kv.rsm.Submit(0) // A leader cannot commit the entries of earlier terms by themselves.
		}
		kv.rsm.Lock()
		num, awaited := kv.state.Config.Num, make([][]string, shardctrler.NShards)
		for shard, servers := range kv.state.Awaited {
			awaited[shard] = servers
		}
		settled := len(kv.state.Awaited) == 0
		kv.rsm.Unlock()
		if settled {
			if next := controller.Query(num + 1); next.Num == num+1 {
				kv.rsm.Submit(next)
			}
		}
		for shard, servers := range awaited {
			kv.pull(Move{num, shard}, servers, makeEnd)
		}
	}
}

func StartServer(servers []*labrpc.ClientEnd, me int, persister *tester.Persister, maxraftstate, gid int,
	controllers []*labrpc.ClientEnd, makeEnd func(string) *labrpc.ClientEnd) *ShardKV {
	gob.Register(Args{})
	gob.Register(Delivery{})
	gob.Register(Move{})
	gob.Register(shardctrler.Config{})
	kv := &ShardKV{state: state{Group: gid}}
	kv.state.Restore(nil)
	kv.rsm = rsm.Make(servers, me, persister, maxraftstate, &kv.state)
	kv.rf = kv.rsm.Raft
	go kv.migrate(shardctrler.MakeClerk(controllers), makeEnd)
	return kv
}
