package raft

import (
	"encoding/gob"
	"time"
)

type VoteArgs struct {
	Term, Candidate, LastIndex, LastTerm int
	Trial                                bool // This is a pre-vote, which changes no state.
}

type noOp struct{ Leader int }

func init() { gob.Register(noOp{}) }

type VoteReply struct {
	Term    int
	Granted bool
}

func (rf *Raft) campaign(trial bool) {
	rf.resetTimer()
	args := VoteArgs{rf.CurrentTerm + 1, rf.me, rf.lastIndex(), rf.termAt(rf.lastIndex()), trial}
	if !trial {
		rf.CurrentTerm, rf.VotedFor = args.Term, rf.me
		rf.persist()
	}
	term, votes := rf.CurrentTerm, 1
	for i := range rf.peers {
		if i == rf.me {
			continue
		}
		go func(server int) {
			// The candidate may have lost, and may follow the winner, by the time it sends this request.
			if has("late-request") && !trial && server == (rf.me+1)%len(rf.peers) {
				time.Sleep(150 * time.Millisecond)
			}
			var reply VoteReply
			if !rf.peers[server].Call("Raft.RequestVote", &args, &reply) {
				return
			}
			rf.exclusively(func() {
				if rf.observeTerm(reply.Term); !reply.Granted || rf.CurrentTerm != term || rf.leads {
					return
				}
				if votes++; votes == len(rf.peers)/2+1 && trial {
					rf.campaign(false)
				} else if votes == len(rf.peers)/2+1 {
					rf.lead()
				}
			})
		}(i)
	}
}

func (rf *Raft) lead() {
	rf.leads = true
	rf.debug("leads")
	rf.next, rf.match = make([]int, len(rf.peers)), make([]int, len(rf.peers))
	for i := range rf.next {
		rf.next[i] = rf.lastIndex() + 1
	}
	if has("no-op") {
		rf.Log = append(rf.Log, Entry{Term: rf.CurrentTerm, Command: noOp{rf.me}})
		rf.persist()
	}
	rf.broadcast()
}

func (rf *Raft) RequestVote(args *VoteArgs, reply *VoteReply) {
	rf.exclusively(func() {
		lastTerm := rf.termAt(rf.lastIndex())
		upToDate := args.LastTerm > lastTerm || args.LastTerm == lastTerm && args.LastIndex >= rf.lastIndex() ||
			has("bug-ignores-log")
		if args.Trial {
			quiet := !rf.leads && time.Since(rf.heard) > 250*time.Millisecond
			*reply = VoteReply{rf.CurrentTerm, upToDate && quiet && args.Term > rf.CurrentTerm}
			return
		}
		isNewTerm := args.Term > rf.CurrentTerm
		rf.observeTerm(args.Term)
		free := rf.VotedFor == nobody || rf.VotedFor == args.Candidate || has("bug-votes-twice")
		if has("bug-clears-vote") { // This makes the bug harmless.
			free = isNewTerm
		}
		*reply = VoteReply{rf.CurrentTerm, upToDate && free && args.Term == rf.CurrentTerm}
		if reply.Granted {
			if isNewTerm || !has("bug-unrecorded-vote") {
				rf.VotedFor = args.Candidate // vote
			}
			rf.resetTimer()
			if !has("bug-unsaved-vote") && (isNewTerm || !has("bug-unsaved-later-vote")) {
				rf.persist()
			}
		}
	})
}
