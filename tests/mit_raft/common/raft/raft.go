// Package raft is a solution of the lab that exists only to test Orrery. The environment variable
// RAFT_VARIANTS selects unusual but correct designs, and planted bugs, whose names begin with "bug-".
package raft

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"math/rand"
	"os"
	"strings"
	"sync"
	"time"
)

const (
	nobody            = -1
	firstFinalCommand = 1000000 // From this command on, Orrery no longer delays goroutines.
)

var variants = strings.Fields(os.Getenv("RAFT_VARIANTS"))

func has(variant string) bool {
	for _, name := range variants {
		if name == variant {
			return true
		}
	}
	return false
}

type Entry struct {
	Term    int
	Command interface{}
}

// Log[0] stands for the last entry of the snapshot, whose index is Base.
type durable struct {
	CurrentTerm, VotedFor, Base int
	Log                         []Entry
}

type Raft struct {
	*durable
	mu        sync.Mutex
	events    chan func()
	peers     []peer
	me        int
	persister *Persister
	applyCh   chan ApplyMsg
	wake      chan struct{}

	snapshot                 []byte
	leads, installing        bool
	heard, deadline          time.Time
	commitIndex, lastApplied int
	next, match              []int
}

func newRaft(peers []peer, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	rand.Seed(1) // In the lab, all servers share the generator, so their timeouts still differ.
	rf := &Raft{durable: &durable{}, peers: peers, me: me, persister: persister, applyCh: applyCh,
		events: make(chan func()), wake: make(chan struct{}, 1)}
	if gob.NewDecoder(bytes.NewReader(persister.ReadRaftState())).Decode(rf.durable) != nil { // restore
		rf.durable = &durable{VotedFor: nobody, Log: make([]Entry, 1)}
	}
	if has("bug-forgets-log") {
		rf.Log = rf.Log[:1]
	}
	if has("bug-forgets-term") {
		rf.CurrentTerm = rf.termAt(rf.lastIndex())
	}
	rf.loadSnapshot()
	rf.commitIndex, rf.lastApplied = rf.Base, rf.Base
	if has("bug-resumes-applying") {
		rf.lastApplied = rf.lastIndex()
	}
	rf.resetTimer()
	go rf.runEvents()
	go rf.tick()
	go rf.applyEntries()
	return rf
}

func (rf *Raft) runEvents() {
	for event := range rf.events {
		event()
	}
}

func (rf *Raft) exclusively(action func()) {
	if has("event-loop") {
		done := make(chan struct{})
		rf.events <- func() { action(); close(done) }
		<-done
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	action()
}

func (rf *Raft) debug(what string) {
	if has("logging") { // The line is left unfinished on purpose.
		fmt.Printf("%v S%d %s %v %v; ", time.Now(), rf.me, what, map[string]int{"term": rf.CurrentTerm}, rf.Log)
	}
}

func (rf *Raft) persist() {
	var state bytes.Buffer
	gob.NewEncoder(&state).Encode(rf.durable)
	rf.store(state.Bytes())
}

func (rf *Raft) lastIndex() int       { return rf.Base + len(rf.Log) - 1 }
func (rf *Raft) termAt(index int) int { return rf.Log[index-rf.Base].Term }

func (rf *Raft) resetTimer() {
	rf.deadline = time.Now().Add(time.Duration(300+rand.Intn(300)) * time.Millisecond)
	if has("ranked-timeouts") { // No two servers ever campaign in the same term.
		rf.deadline = time.Now().Add(time.Duration(300+1000*rf.me) * time.Millisecond)
	}
}

func (rf *Raft) observeTerm(term int) {
	if term > rf.CurrentTerm {
		rf.CurrentTerm, rf.VotedFor, rf.leads = term, nobody, false
		rf.debug("enters a new term")
		rf.persist()
	}
}

func (rf *Raft) GetState() (term int, leads bool) {
	rf.exclusively(func() { term, leads = rf.CurrentTerm, rf.leads })
	return term, leads
}

func (rf *Raft) Start(command interface{}) (index, term int, leads bool) {
	rf.exclusively(func() {
		if index, term, leads = rf.lastIndex()+1, rf.CurrentTerm, rf.leads; leads {
			rf.Log = append(rf.Log, Entry{term, command})
			if !has("bug-unsaved-command") {
				rf.persist()
			}
			rf.broadcast()
			if number, _ := command.(int); has("burst") && number >= firstFinalCommand {
				for sender := 0; sender < 40; sender++ {
					go rf.burst((rf.me+1)%len(rf.peers), term)
				}
			}
		}
	})
	return index, term, leads
}

func (rf *Raft) tick() {
	for {
		time.Sleep(time.Duration(100+rand.Intn(20)) * time.Millisecond)
		rf.exclusively(func() {
			if rf.leads {
				rf.broadcast()
			} else if time.Now().After(rf.deadline) && !(has("bug-one-election") && rf.CurrentTerm > 0) {
				rf.campaign(has("pre-vote"))
			}
		})
	}
}

func (rf *Raft) commit(index int) {
	if index > rf.commitIndex {
		rf.commitIndex = index
		select {
		case rf.wake <- struct{}{}:
		default:
		}
	}
}

func (rf *Raft) applyEntries() {
	for has("polling") && rf.commitIndex == 0 { // spin
	}
	for has("short-sleep") && rf.commitIndex == 0 {
		time.Sleep(time.Millisecond) // short sleep
	}
	for range rf.wake {
		var messages []ApplyMsg
		rf.exclusively(func() {
			if rf.installing {
				return
			}
			if rf.lastApplied < rf.Base {
				rf.lastApplied = rf.Base
				if !has("bug-withholds-snapshot") {
					messages = append(messages, rf.snapshotMessage())
				}
			}
			for ; rf.lastApplied < rf.commitIndex; rf.lastApplied++ {
				index := rf.lastApplied + 1
				m := ApplyMsg{CommandValid: true, CommandIndex: index, Command: rf.Log[index-rf.Base].Command}
				if has("bug-applies-under-lock") {
					rf.applyCh <- m // deadlock
				} else {
					messages = append(messages, m)
				}
			}
		})
		for _, m := range messages {
			rf.applyCh <- m // applier
			if has("bug-applies-twice") {
				rf.applyCh <- m
			}
		}
	}
}

func (rf *Raft) compact(index, term int, snapshot []byte) {
	log := []Entry{{Term: term}}
	if index <= rf.lastIndex() && rf.termAt(index) == term {
		log = append(log, rf.Log[index-rf.Base+1:]...)
	}
	rf.Log, rf.Base, rf.snapshot = log, index, snapshot
	rf.persist()
}
