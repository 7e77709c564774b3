package raft

import (
	"fmt"
	"time"
)

// A request with a snapshot has no entries, and its previous entry is the snapshot's last one.
type AppendArgs struct {
	Term, PrevIndex, PrevTerm, Commit int
	Entries                           []Entry
	Snapshot                          []byte
}

type AppendReply struct {
	Term, Retry int
	Success     bool
}

func (rf *Raft) broadcast() {
	for i := range rf.peers {
		if i == rf.me {
			continue
		}
		args := AppendArgs{Term: rf.CurrentTerm, PrevIndex: rf.next[i] - 1, Commit: rf.commitIndex}
		if args.PrevIndex < rf.Base {
			args.PrevIndex, args.Snapshot = rf.Base, rf.snapshot
		} else {
			args.Entries = append(args.Entries, rf.Log[args.PrevIndex-rf.Base+1:]...)
		}
		if has("small-requests") && len(args.Entries) > 20 {
			args.Entries = args.Entries[:20]
		}
		args.PrevTerm = rf.termAt(args.PrevIndex)
		go rf.replicate(i, args)
	}
}

func (rf *Raft) replicate(server int, args AppendArgs) {
	var reply AppendReply
	if !rf.peers[server].Call("Raft.AppendEntries", &args, &reply) {
		return
	}
	rf.exclusively(func() {
		if rf.observeTerm(reply.Term); rf.CurrentTerm != args.Term {
			return
		}
		// A follower that truncates its log may need entries again that it has acknowledged.
		isMissing := reply.Retry > rf.match[server] || has("bug-truncates")
		if end := args.PrevIndex + len(args.Entries); reply.Success && end > rf.match[server] {
			rf.match[server], rf.next[server] = end, end+1
			rf.countReplicas(end)
		} else if !reply.Success && isMissing && !has("bug-never-backs-up") {
			rf.next[server] = reply.Retry
		}
	})
}

// burst repeats one heartbeat as fast as the replies arrive, which is wasteful but safe.
func (rf *Raft) burst(server, term int) {
	for i := 0; i < 200; i++ {
		rf.replicate(server, AppendArgs{Term: term})
	}
}

func (rf *Raft) countReplicas(index int) {
	replicas := 1
	for _, match := range rf.match {
		if match >= index {
			replicas++
		}
	}
	if replicas > len(rf.peers)/2 && index > rf.commitIndex &&
		(rf.termAt(index) == rf.CurrentTerm || has("bug-commits-old-term")) {
		rf.commit(index)
	}
}

func (rf *Raft) AppendEntries(args *AppendArgs, reply *AppendReply) {
	var snapshots []ApplyMsg
	defer func() { rf.sendSnapshots(snapshots) }()
	rf.exclusively(func() {
		if has("logs-handler") {
			rf.debug("handles a request")
			fmt.Println()
		}
		rf.observeTerm(args.Term)
		if reply.Term = rf.CurrentTerm; args.Term < rf.CurrentTerm {
			return
		}
		rf.heard = time.Now()
		rf.resetTimer()
		if has("bug-clears-vote") || has("bug-frees-vote") {
			rf.VotedFor = nobody // cleared vote
		}
		if has("closes-vote") {
			rf.VotedFor = len(rf.peers) // No candidate can get the vote for this term anymore.
		}
		if args.Snapshot != nil && args.PrevIndex > rf.commitIndex {
			rf.compact(args.PrevIndex, args.PrevTerm, args.Snapshot)
			rf.commit(args.PrevIndex)
			if has("bug-handler-sends-snapshot") && !rf.installing {
				snapshots, rf.lastApplied, rf.installing = append(snapshots, rf.snapshotMessage()), rf.Base, true
			}
		}
		tooShort := args.PrevIndex > rf.lastIndex() && !has("bug-skips-bounds-check")
		if tooShort || args.PrevIndex >= rf.Base && rf.termAt(args.PrevIndex) != args.PrevTerm {
			reply.Retry = rf.commitIndex + 1
			return
		}
		reply.Success = true
		rf.appendEntries(args)
	})
}

// sendSnapshots holds back later entries, but not those that the applier has already collected.
func (rf *Raft) sendSnapshots(snapshots []ApplyMsg) {
	for _, m := range snapshots {
		rf.applyCh <- m
		rf.exclusively(func() { rf.installing = false })
		rf.wake <- struct{}{}
	}
}

func (rf *Raft) appendEntries(args *AppendArgs) {
	end := args.PrevIndex + len(args.Entries)
	for i, entry := range args.Entries {
		if index := args.PrevIndex + 1 + i; index > rf.lastIndex() || index > rf.Base && rf.termAt(index) != entry.Term {
			rf.Log = append(rf.Log[:index-rf.Base], args.Entries[i:]...)
			break
		}
	}
	if has("bug-truncates") && end >= rf.commitIndex {
		rf.Log = rf.Log[:end-rf.Base+1] // truncation
	}
	if !has("bug-unsaved-entries") {
		rf.persist()
	}
	if args.Commit < end {
		end = args.Commit
	}
	rf.commit(end)
}
