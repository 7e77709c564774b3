package raft

// The layout of the newer editions: a module, separate packages for the interface and the persister,
// and snapshots.

import (
	"course/labrpc"
	"course/raftapi"
	tester "course/tester1"
)

type (
	peer      = *labrpc.ClientEnd
	ApplyMsg  = raftapi.ApplyMsg
	Persister = tester.Persister
)

func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) raftapi.Raft {
	return newRaft(peers, me, persister, applyCh)
}

func (rf *Raft) store(state []byte) { rf.persister.Save(state, rf.snapshot) }
func (rf *Raft) loadSnapshot()      { rf.snapshot = rf.persister.ReadSnapshot() }

func (rf *Raft) snapshotMessage() ApplyMsg {
	return ApplyMsg{SnapshotValid: true, Snapshot: rf.snapshot, SnapshotIndex: rf.Base, SnapshotTerm: rf.Log[0].Term}
}

func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.exclusively(func() {
		if index > rf.Base {
			rf.compact(index, rf.termAt(index), snapshot)
		}
	})
}
