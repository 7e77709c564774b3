package kvraft

import (
	"math/rand"
	"time"

	"course/labrpc"
	"course/rsm"
)

type Clerk struct {
	servers []*labrpc.ClientEnd
	leader  int
	id, seq int64
}

func MakeClerk(servers []*labrpc.ClientEnd) *Clerk {
	return &Clerk{servers: servers, id: rand.Int63n(1e6)}
}

func (ck *Clerk) do(kind, key, value string) string {
	if rsm.Has("bug-sleeps") {
		time.Sleep(100 * time.Millisecond)
	}
	for ck.seq++; ; ck.leader = (ck.leader + 1) % len(ck.servers) {
		var reply Reply
		if ck.servers[ck.leader].Call("KVServer.Do", &Args{kind, key, value, ck.id, ck.seq}, &reply) && reply.OK {
			return reply.Value
		}
	}
}

func (ck *Clerk) Get(key string) string    { return ck.do("Get", key, "") }
func (ck *Clerk) Put(key, value string)    { ck.do("Put", key, value) }
func (ck *Clerk) Append(key, value string) { ck.do("Append", key, value) }
