package raftapi

type Raft interface {
	GetState() (int, bool)
	Start(command interface{}) (int, int, bool)
	Snapshot(index int, snapshot []byte)
}

type ApplyMsg struct {
	CommandValid, SnapshotValid               bool
	Command                                   interface{}
	Snapshot                                  []byte
	CommandIndex, SnapshotTerm, SnapshotIndex int
}
