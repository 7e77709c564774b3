package adapter

// The service reads the apply channel. Like the tester of the solution's edition, it may accept a
// repeated entry. Its snapshots have the tester's format, because some solutions look into them.

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"reflect"
)

const snapshotInterval = 10

var (
	commands      = []any{nil} // The applied commands by index. The first entry has index 1.
	promisedIndex = map[int]int{}
	justRestarted bool // The server has restored its state, and has applied no new command since then.
)

func lastApplied() int { return len(commands) - 1 }

func noteCommand(command any) {
	number, _ := command.(int)
	agreed = agreed || number >= firstFinalCommand && calm
}

// restoreSnapshot returns false if the service did not make the snapshot.
func restoreSnapshot(data []byte) bool {
	var index int
	var restored []any
	decoder := gob.NewDecoder(bytes.NewReader(data))
	if decoder.Decode(&index) != nil || decoder.Decode(&restored) != nil || index != len(restored)-1 {
		return false
	}
	commands = restored
	for _, command := range commands {
		noteCommand(command)
	}
	return true
}

func installSnapshot(term, index int, data []byte) {
	<-started
	installer, conditional := raft.(interface {
		CondInstallSnapshot(term, index int, snapshot []byte) bool
	})
	accepted := true
	if conditional && lab.ConditionalInstall {
		mustReturn("CondInstallSnapshot", func() { accepted = installer.CondInstallSnapshot(term, index, data) })
	}
	switch {
	case !accepted:
	case !restoreSnapshot(data):
		violate(object{"summary": "sent a snapshot on applyCh that the service never made",
			"details": fmt.Sprintf("It had %d bytes, and its SnapshotIndex was %d.", len(data), index)})
	case lastApplied() != index:
		violate(object{"summary": fmt.Sprintf("sent the snapshot of index %d with SnapshotIndex %d", lastApplied(), index),
			"details": "A snapshot and its index must always be stored and sent together."})
	default:
		report(object{"type": "installed", "index": index, "lab_interface": "applyCh"})
	}
}

func takeSnapshot(index int) {
	<-started
	if server, ok := raft.(snapshotter); ok {
		mustReturn("Snapshot", func() { server.Snapshot(index, encodeSnapshot(commands[:index+1])) })
	}
}

// describeCommand returns a value that is the same on all servers. Any command that is not a number
// is a no-op entry of the solution's own, which gob may have changed on its way.
func describeCommand(command any) any {
	if number, ok := command.(int); ok && number >= firstCommand {
		return number
	}
	return nil
}

func describeRestore() string {
	if lab.Restore == "" {
		return ""
	}
	return " The server restored its state at " + lab.Restore + "."
}

// describeOvertakenSnapshot explains a gap, if the server has saved a snapshot that the service still lacks.
func describeOvertakenSnapshot() string {
	var index int
	if gob.NewDecoder(bytes.NewReader(saved.Snapshot)).Decode(&index) != nil || index <= lastApplied() {
		return ""
	}
	text := fmt.Sprintf(" The server had saved the snapshot of index %d, but that snapshot had not arrived on applyCh.", index)
	if latestSnapshot.index == index {
		text += " A goroutine was about to send it at " + latestSnapshot.line + "."
	}
	return text
}

func applyCommand(index int, command any) {
	mayRepeat := currentPart != compaction || !lab.RejectsRepeats
	if justRestarted && len(commands) < index {
		violate(object{"summary": fmt.Sprintf("restarted, and continued on applyCh at index %d instead of %d", index, len(commands)),
			"details": "The service lost its state in the crash, so it now lacks committed commands. Raft must apply them " +
				"again, so lastApplied is volatile." + describeRestore()})
	}
	justRestarted = justRestarted && index < len(commands)
	expected := lastApplied() + 1
	if index < 1 || index < expected && currentPart == compaction && mayRepeat {
		return
	}
	if index > expected || index < expected && !mayRepeat {
		violate(object{"summary": fmt.Sprintf("sent index %d on applyCh when index %d was next", index, expected),
			"details": "Entries and snapshots must arrive on applyCh in the order of the log, without gaps." +
				delivery{index: index}.describeSender() + describeOvertakenSnapshot()})
		return
	}
	report(object{"type": "applied", "index": index, "command": describeCommand(command), "lab_interface": "applyCh"})
	number, _ := command.(int)
	if promised, known := promisedIndex[number]; known && promised != index {
		violate(object{"summary": fmt.Sprintf("applied a command at index %d, but Start had returned %d", index, promised),
			"details": "Start must return the index that the command will have if it is ever committed."})
	}
	if index < expected {
		return
	}
	commands = append(commands, describeCommand(command))
	noteCommand(command)
	compareWithApplied(index, number)
	if currentPart == compaction && (index+1)%snapshotInterval == 0 {
		takeSnapshot(index)
	}
}

func requireApplyFields(applyCh reflect.Value) {
	for _, name := range []string{"CommandValid", "Command", "CommandIndex"} {
		if _, found := applyCh.Type().Elem().FieldByName(name); !found {
			refuse("ApplyMsg has no field %s, which the lab's tester reads.", name)
		}
	}
}

func readApplyChannel(applyCh reflect.Value) {
	requireApplyFields(applyCh)
	for {
		delay()
		m, open := applyCh.Recv()
		if !open {
			return
		}
		isSnapshot, index := m.FieldByName("SnapshotValid"), toNumber(m.FieldByName("CommandIndex"))
		switch {
		case isSnapshot.IsValid() && isSnapshot.Bool():
			if currentPart == compaction {
				installSnapshot(toNumber(m.FieldByName("SnapshotTerm")), toNumber(m.FieldByName("SnapshotIndex")),
					m.FieldByName("Snapshot").Bytes())
			}
		case m.FieldByName("CommandValid").Bool():
			applyCommand(index, m.FieldByName("Command").Interface())
		}
	}
}
