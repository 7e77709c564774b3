package adapter

// In the lab, a Save is atomic, takes no time and is durable when it returns. The simulated disk is
// slower, so everything that the node says after a Save waits until that Save is durable. A power
// failure then looks like a crash just before or after an unfinished Save, which the lab permits.

import (
	"bytes"
	"os"
	"reflect"
	"sync"
)

// A record is the whole contents of the node's disk.
type record struct {
	State    []byte `json:"state"`
	Snapshot []byte `json:"snapshot"`
	Part     part   `json:"part"`
}

type heldOutput struct {
	file       *os.File
	text       []byte
	afterSaves int
}

var (
	saved                  record
	savesBegun, savesEnded int
	held                   []heldOutput
	releasing              sync.Mutex
	restoring              bool
)

func writeAfterSaves(file *os.File, text []byte) {
	held = append(held, heldOutput{file, text, savesBegun})
	releaseOutput()
}

func releaseOutput() {
	releasing.Lock()
	defer releasing.Unlock()
	for ; len(held) > 0 && held[0].afterSaves <= savesEnded; held = held[1:] {
		held[0].file.Write(held[0].text)
	}
}

func finishSave() {
	savesEnded++
	releaseOutput()
}

func readPersister(from any) record {
	contents := record{Part: currentPart}
	if p, ok := from.(interface{ ReadRaftState() []byte }); ok {
		contents.State = append(contents.State, p.ReadRaftState()...)
	}
	if p, ok := from.(interface{ ReadSnapshot() []byte }); ok {
		contents.Snapshot = append(contents.Snapshot, p.ReadSnapshot()...)
	}
	return contents
}

// Saved runs after each of the persister's methods that save something.
func Saved(into any) {
	if trial != nil {
		trial.noteSave(into, readPersister(into))
	}
	if restoring || into != persister {
		return
	}
	next := readPersister(into)
	noteSave()
	if bytes.Equal(next.State, saved.State) && bytes.Equal(next.Snapshot, saved.Snapshot) {
		return
	}
	saved = next
	savesBegun++
	stdout.Write(envelope("disk", toJSON(object{"type": "append", "msg_id": newID(), "replace": true, "value": next})))
}

// restorePersister puts the last record into the solution's own persister.
func restorePersister(records []record) {
	if len(records) == 0 {
		return
	}
	saved, restoring = records[len(records)-1], true
	currentPart, justRestarted = saved.Part, true
	fillPersister(persister, saved)
	restoring = false
}

func fillPersister(persister any, contents record) {
	state, snapshot := append([]byte(nil), contents.State...), append([]byte(nil), contents.Snapshot...)
	switch p := persister.(type) {
	case interface{ Save(state, snapshot []byte) }:
		p.Save(state, snapshot)
	case interface{ SaveStateAndSnapshot(state, snapshot []byte) }:
		p.SaveStateAndSnapshot(state, snapshot)
	case interface{ SaveRaftState(state []byte) }:
		p.SaveRaftState(state)
	default:
		refuse("The type %v has none of the lab's methods for saving.", reflect.TypeOf(p))
	}
}
