package adapter

// This file stages a restart from a snapshot that shows a move as unfinished, although the rest of the
// move is in the log. The other group will not repeat its part, so the group must commit those entries.
// They are from an earlier term, so its new leader has to add an entry of its own.
//
// A second group joins at the start. Until their first restart, the servers take snapshots often and
// cannot reach the other group, so their snapshots show the start of the move. After that restart, they
// finish the move and take no more snapshots. The scenario then restarts one of the groups again.

import "time"

// The first limit is lower than the size of a log with one configuration, and no log reaches the second.
const smallRaftState, hugeRaftState = 250, 1_000_000

var (
	holdsMove bool   // This server must not reach the other group yet.
	idleHint  string // The lines that a report on a stuck call gets, once the restarted group is known.
)

func prepareIdleRestart() {
	if holdsMove = me != clerksNode() && !justRestarted; holdsMove {
		maxRaftState = smallRaftState
	} else {
		maxRaftState = hugeRaftState
	}
}

func isInOtherGroup(node int) bool { return node != clerksNode() && node/groupSize != me/groupSize }

// FaultsLeft grows smaller with each restart, because it was measured when the server started.
func (Inspector) FaultsLeft(_ int, ms *int) { *ms = settings.FaultsMs }

func lastRestartedGroup() int {
	var faultsLeft [2]int
	for group := range faultsLeft {
		for !CallService(groupAddresses(group)[0], "Inspector.FaultsLeft", 0, &faultsLeft[group]) {
			time.Sleep(pollInterval)
		}
	}
	if faultsLeft[0] < faultsLeft[1] {
		return 0
	}
	return 1
}

// testIdleRestart removes the restarted group, so that no Get reaches it and commits its log.
func (t tester) testIdleRestart() {
	group := lastRestartedGroup()
	idleHint = "After a restart, the idle " + describeGroup(service.FirstGroup+group) + " had to give up its shards.\n" +
		"A new leader can commit older entries only by adding one in its own term."
	firstController.begin(t.client)
	firstController.toggle(group)
	firstController.busy = false
	for _, key := range keysOfAllShards() {
		t.get(key)
	}
}
