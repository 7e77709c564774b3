package adapter

// This file watches what a server receives on applyCh. The builder inserts a call after each receive,
// because a channel in between would act as a buffer and hide deadlocks.
//
// A message in the wrong order draws only a warning, because many services ignore such messages.

import (
	"fmt"
	"reflect"
	"strings"
)

const commandBytes = 200

var (
	applyChannel uintptr
	// The index of the last entry or snapshot. It is unknown after a restart, and after any message
	// that is the solution's own invention.
	lastReceived = unknown
	// The last message, if it was a snapshot that the service has not declined.
	offered *offer
	// The index of the latest snapshot that the service has accepted.
	installedIndex int

	receivedSinceCompaction, lastStateSize int
)

type offer struct {
	delivery
	line, receiver string
	before         int // The value of lastReceived before this snapshot.
}

// UsesApplyChannel runs at the start of Raft's Make.
func UsesApplyChannel(applyCh any) {
	if me != clerksNode() {
		applyChannel = reflect.ValueOf(applyCh).Pointer()
	}
}

// describeFields prints the numbers and strings of a value that gob would send. The text is `exact`
// if nobody can have changed them since the value was made, so that all servers must see the same.
func describeFields(v reflect.Value) (text string, exact bool) {
	switch kind := v.Kind(); {
	case !v.IsValid() || v.IsZero():
		return "", true
	case kind == reflect.Interface || kind == reflect.Pointer:
		text, exact = describeFields(v.Elem())
		return text, exact && kind == reflect.Interface
	case kind == reflect.String:
		return v.String(), true
	case kind == reflect.Bool:
		return "true", true
	case v.CanInt():
		return fmt.Sprint(v.Int()), true
	case v.CanUint():
		return fmt.Sprint(v.Uint()), true
	case kind != reflect.Struct:
		return "", true
	}
	var fields []string
	exact = true
	for i := 0; i < v.NumField(); i++ {
		if !v.Type().Field(i).IsExported() {
			continue
		}
		text, isExact := describeFields(v.Field(i))
		if exact = exact && isExact; strings.Contains(text, ":") {
			fields = append(fields, text)
		} else if text != "" {
			fields = append(fields, v.Type().Field(i).Name+":"+text)
		}
	}
	return strings.Join(fields, " "), exact
}

func describeDisorder(sender, receiver, summary string) object {
	place, verb := sender, "sent "
	if sender == "" {
		place, verb = receiver, "received "
	}
	return object{"type": "lab_warning", "place": place, "summary": verb + summary,
		"details": "Raft must send entries and snapshots on applyCh in the order of the log, so only one goroutine should send them.\n" +
			"This may be harmless."}
}

// settleOffer runs at the next message, when the service can no longer decline the snapshot.
func settleOffer() {
	if offered == nil {
		return
	}
	if installedIndex = offered.index; offered.index < offered.before {
		event := describeDisorder(offered.line, offered.receiver, fmt.Sprintf("the snapshot of index %d on applyCh after index %d", offered.index, offered.before))
		event["late_snapshot"] = true
		reportFinding(event)
		lastReceived = unknown
	}
	offered = nil
}

// Installs wraps a call of CondInstallSnapshot.
func Installs(accepted bool) bool {
	if !accepted && offered != nil {
		lastReceived, offered = offered.before, nil
	}
	return accepted
}

func receiveSnapshot(d delivery, m reflect.Value, receiver string) {
	data := m.FieldByName("Snapshot")
	if data.Kind() == reflect.Slice && data.Len() == 0 && m.FieldByName("Command").IsZero() &&
		len(saved.Snapshot) == 0 && d.index > max(lastReceived, 0) {
		violate(object{"summary": fmt.Sprintf("sent an empty snapshot for index %d on applyCh", d.index),
			"details": "The service loses the effect of the entries that the snapshot replaces. Raft must save its snapshot " +
				"with every Save, and read it back after a restart, because a follower may need it." + d.describeSender()})
	}
	report(object{"type": "installed", "index": d.index, "lab_interface": "applyCh"})
	offered = &offer{d, d.sender(), receiver, lastReceived}
	if lastReceived = d.index; d.index <= 0 {
		offered, lastReceived = nil, unknown
	}
}

func receiveCommand(d delivery, command reflect.Value, receiver string) {
	text, exact := describeFields(command)
	mayDiffer := 0
	if !exact || text == "" {
		mayDiffer = 1
	}
	if text == "" && command.IsValid() && !command.IsZero() {
		text = "..."
	}
	report(object{"type": "applied", "index": d.index, "command": "{" + shorten(text, commandBytes) + "}",
		"may_differ": mayDiffer, "lab_interface": "applyCh"})
	switch {
	case lastReceived == unknown || d.index == lastReceived+1:
	case d.index <= installedIndex && d.index <= lastReceived:
		reportFinding(describeDisorder(d.sender(), receiver, fmt.Sprintf("index %d on applyCh after the snapshot of index %d", d.index, installedIndex)))
	default:
		reportFinding(describeDisorder(d.sender(), receiver, fmt.Sprintf("index %d on applyCh when index %d was next", d.index, lastReceived+1)))
	}
	lastReceived = max(lastReceived, d.index)
}

// Received runs after the solution has received a value from any channel.
func Received(line string, channel, value any) {
	if c := reflect.ValueOf(channel); c.Kind() != reflect.Chan || c.Pointer() != applyChannel {
		return
	}
	if receivedSinceCompaction++; len(saved.State) < lastStateSize {
		receivedSinceCompaction = 0
	}
	lastStateSize = len(saved.State)
	m := reflect.ValueOf(value)
	// Before 2021, each solution had its own way to deliver a snapshot.
	if m.Kind() != reflect.Struct || !m.FieldByName("Command").IsValid() ||
		currentPart == compaction && !m.FieldByName("SnapshotValid").IsValid() {
		return
	}
	settleOffer()
	switch d, valid := readDelivery(m), m.FieldByName("CommandValid"); {
	case d.isSnapshot:
		receiveSnapshot(d, m, line)
	case valid.Kind() == reflect.Bool && valid.Bool() && d.index > 0:
		receiveCommand(d, m.FieldByName("Command"), line)
	default:
		lastReceived = unknown
	}
}
