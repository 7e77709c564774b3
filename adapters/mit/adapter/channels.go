package adapter

// The builder inserts calls of these functions at the solution's channel operations. They do nothing
// until the clients have configured the server.

import (
	"reflect"
	"time"
)

const (
	heldPercent     = 30
	heartbeatGap    = 130 * time.Millisecond // A connected follower usually hears from its leader sooner.
	longestHold     = 3500 * time.Millisecond
	longestIdleness = time.Second
	rememberedSends = 64
)

// A delivery identifies an ApplyMsg.
type delivery struct {
	isSnapshot bool
	index      int
}

type sending struct {
	delivery
	line string
}

var (
	configured  bool
	recentSends []sending
	sendCount   int
	// The latest snapshot that the solution has begun to send, even if the adapter still delays it.
	latestSnapshot sending
	// When a message from a peer last arrived, and the last arrival after which a send could be held.
	lastHeard, lastChance time.Time
)

func readDelivery(m reflect.Value) delivery {
	if valid := m.FieldByName("SnapshotValid"); valid.Kind() == reflect.Bool && valid.Bool() {
		return delivery{true, readIndex(m, "SnapshotIndex")}
	}
	return delivery{false, readIndex(m, "CommandIndex")}
}

func readIndex(m reflect.Value, name string) int {
	if field := m.FieldByName(name); field.CanInt() || field.CanUint() {
		return toNumber(field)
	}
	return unknown
}

// sender returns the line that last sent the message, or "".
func (d delivery) sender() string {
	for i := len(recentSends) - 1; i >= 0; i-- {
		if recentSends[i].delivery == d {
			return recentSends[i].line
		}
	}
	return ""
}

func (d delivery) describeSender() string {
	if line := d.sender(); line != "" {
		return " This message was sent at " + line + "."
	}
	return ""
}

// holdBack aims at the race between an applier and a snapshot, which short delays almost never reach.
// If the follower turns out to be cut off, the send waits until another one has overtaken it. A server
// that does nothing else meanwhile may depend on this goroutine, so it is not kept waiting.
func holdBack() {
	began, sendsBefore := time.Now(), sendCount
	time.Sleep(heartbeatGap)
	if lastHeard.After(began) {
		return
	}
	for !calm && sendCount == sendsBefore && time.Since(began) < longestHold && time.Since(lastPoll) < longestIdleness {
		time.Sleep(heartbeatGap)
	}
}

// BeforeChannel runs before a select statement or a receive.
func BeforeChannel() {
	if configured {
		delay()
	}
}

// Sending runs between the evaluation of a value and its send.
func Sending(line string, value any) {
	m := reflect.ValueOf(value)
	isApplyMsg := m.Kind() == reflect.Struct && m.Type().Name() == "ApplyMsg"
	if isApplyMsg && readDelivery(m).isSnapshot {
		latestSnapshot = sending{readDelivery(m), line}
	}
	if BeforeChannel(); !configured || !isApplyMsg {
		return
	}
	if !calm && ledTerm < 0 && locksHeld == 0 && lastHeard != lastChance {
		if random.Intn(100) < heldPercent && !undelayed {
			holdBack()
		}
		lastChance = lastHeard
	}
	sendCount++
	recentSends = append(recentSends[max(0, len(recentSends)-rememberedSends):], sending{readDelivery(m), line})
}
