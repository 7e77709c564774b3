package adapter

// These are the course's tests that measure time or space. The last node runs one of them with a
// single Clerk. They begin after the faults, so no reply is lost and no goroutine is delayed.

import (
	"fmt"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"time"
)

// These are the values of CourseTest in proto/workload.proto.
type courseTest int

const (
	speedTest courseTest = iota + 1
	snapshotSizeTest
	deletionTest
	progressTest
	idleRestartTest // See kv_idle.go.
)

const spreadKeys = 40 // These are enough to put some keys into every shard.

// A tester makes the calls of a test, and knows what each key must hold.
type tester struct {
	*caller
	client   string
	values   map[string]string
	versions map[string]uint64
}

// An Inspector answers the tester's RPC on each server.
type Inspector struct{}

var (
	beginTest    sync.Once
	callReturned = make(chan struct{}, 1)
	testEnded    = make(chan struct{})
)

func (Inspector) SnapshotSize(_ int, size *int) { *size = len(saved.Snapshot) }

// largestSnapshot returns the server with the largest snapshot in a group, and that snapshot's size.
func largestSnapshot(group int) (server string, largest int) {
	for _, address := range groupAddresses(group) {
		var size int
		if CallService(address, "Inspector.SnapshotSize", 0, &size); size > largest {
			server, largest = names[address], size
		}
	}
	return server, largest
}

// fail ends the test.
func fail(event object) {
	violate(event)
	runtime.Goexit()
}

func (t tester) call(key string, method func()) {
	t.begin(t.client)
	t.key = key
	method()
	t.busy = false
	select {
	case callReturned <- struct{}{}:
	default:
	}
}

func (t tester) explain(rule string) string {
	if attempts, ok := t.describeAttempts()["attempts"].(string); ok {
		return rule + " The last call sent these RPCs:\n  " + strings.ReplaceAll(attempts, "\n", "\n  ")
	}
	return rule
}

// get returns only if the key holds what the tester has written.
func (t tester) get(key string) {
	var value, err string
	var version uint64
	t.call(key, func() { value, version, err = t.clerk.Get(key) })
	if value != t.values[key] || version != t.versions[key] {
		fail(object{"summary": fmt.Sprintf("got a wrong result from Get(%q), although nothing failed", key),
			"details": t.explain(fmt.Sprintf("Get returned %s instead of %s.",
				describe(result{shorten(value, shownBytes/2), version, err}),
				describe(result{shorten(t.values[key], shownBytes/2), t.versions[key], ""})))})
	}
}

type result struct {
	Value   string
	Version uint64
	Err     string
}

// put returns false if the Clerk has returned ErrMaybe. The write must then have taken effect too.
func (t tester) put(key, value string) (isCertain bool) {
	var err string
	t.call(key, func() { err = t.clerk.Put(key, value, t.versions[key]) })
	if err != "OK" && err != "ErrMaybe" {
		fail(object{"summary": fmt.Sprintf("got %s from a Put with the current version of its key", err),
			"details": t.explain("A Put must take effect if its version matches.")})
	}
	if t.values[key] = value; service.Versioned {
		t.versions[key]++
	}
	return err == "OK"
}

func (t tester) append(key, value string) {
	t.call(key, func() { t.clerk.Append(key, value) })
	t.values[key] += value
}

func (t tester) getSpreadKeys() {
	for i := 0; i < spreadKeys; i++ {
		t.get(strconv.Itoa(i))
	}
}

// putSpreadKeys writes random letters, because a solution may compress its snapshots.
func (t tester) putSpreadKeys(valueBytes int) {
	t.get("0") // This waits for a leader.
	anyIsCertain := false
	for i := 0; i < spreadKeys; i++ {
		value := make([]byte, valueBytes)
		for k := range value {
			value[k] = byte('A' + random.Intn(26) + ('a'-'A')*random.Intn(2))
		}
		anyIsCertain = t.put(strconv.Itoa(i), string(value)) || anyIsCertain
	}
	if !anyIsCertain {
		t.failNeedlessMaybe()
	}
	t.getSpreadKeys()
}

func (t tester) failNeedlessMaybe() {
	fail(object{"summary": "got ErrMaybe from a Put, although nothing failed",
		"details": t.explain("Put may return ErrMaybe only if a server has answered a repeated request with ErrVersion.")})
}

// testSpeed ends before the course's last write if the result is clear.
func (t tester) testSpeed() {
	const writes, clearRun, timePerWrite = 1000, 50, 100 * time.Millisecond / 3
	t.get("0")
	began, slowInARow := time.Now(), 0
	for n := time.Duration(1); n <= writes; n++ {
		start := time.Now()
		if value := fmt.Sprintf("[%d]", n); !service.Versioned {
			t.append("0", value)
		} else if !t.put("0", value) {
			t.failNeedlessMaybe()
		}
		if slowInARow++; time.Since(start) <= timePerWrite {
			slowInARow = 0
		}
		elapsed := time.Since(began)
		if elapsed <= n*timePerWrite {
			if n >= 2*clearRun {
				break
			}
		} else if slowInARow >= clearRun || elapsed > writes*timePerWrite {
			fail(object{"slow": true,
				"summary": fmt.Sprintf("needed %.1f ms per write, but the course allows 33.3 ms", (elapsed/n).Seconds()*1000),
				"details": t.explain("One Clerk wrote on a fast and reliable network. Start must send a new entry at once " +
					"instead of waiting for a heartbeat, and neither the Clerk nor a server should sleep during a call.")})
		}
	}
	t.get("0")
}

func (t tester) testSnapshotSize() {
	const writes, snapshotBytes = 200, 500
	for i := 0; i < writes; i++ {
		t.put("0", strconv.Itoa(i%2))
		t.get("0")
	}
	if server, size := largestSnapshot(0); size > snapshotBytes {
		fail(object{"oversized": true,
			"summary": fmt.Sprintf("found a snapshot of %d bytes on %s, but the course allows %d", size, server, snapshotBytes),
			"details": fmt.Sprintf("One Clerk wrote and read one short value %d times. A snapshot must not grow with the "+
				"number of requests, so keep at most the latest request of each Clerk.", writes)})
	}
}

// testDeletion sends Gets after the move, because a server needs new entries to take a new snapshot.
func (t tester) testDeletion() {
	const valueBytes, toleratedGrowth, rounds = 1000, 10_000, 8
	t.putSpreadKeys(valueBytes)
	_, before := largestSnapshot(0)
	firstController.begin(t.client)
	firstController.toggle(1)
	firstController.busy = false
	var donor, recipient int
	for round := 0; round < rounds; round++ {
		t.getSpreadKeys()
		_, donor = largestSnapshot(0)
		if _, recipient = largestSnapshot(1); recipient > 0 && donor+recipient <= before+toleratedGrowth {
			return
		}
	}
	if donor+recipient > before+toleratedGrowth {
		fail(object{"oversized": true,
			"summary": fmt.Sprintf("found that a move of shards had added %d bytes to the snapshots", donor+recipient-before),
			"details": fmt.Sprintf("The first group's snapshot had %d bytes. After a second group had joined, their snapshots "+
				"had %d and %d bytes. The course allows a growth of %d bytes, so a group must delete each shard that it has given away.",
				before, donor, recipient, toleratedGrowth)})
	}
}

// stallMove lets a group join that does not answer, and returns the keys that stay where they are.
func stallMove() (staying []string) {
	before := firstController.latest()
	departed[1] = true
	go func() {
		defer exitOnPanic()
		firstController.Join(service.FirstGroup+1, serverNames(1))
	}()
	for proposed.Number <= before.Number {
		time.Sleep(pollInterval)
	}
	for i := 0; i < spreadKeys; i++ {
		if shard := service.ShardOf(strconv.Itoa(i)); before.Owners[shard] == proposed.Owners[shard] {
			staying = append(staying, strconv.Itoa(i))
		}
	}
	return staying
}

// testProgress follows the course in finishing each round of Gets that has begun in time.
func (t tester) testProgress() {
	const valueBytes, requiredGets, getsPerRound, limit = 20, 100, 20, 4 * time.Second
	t.putSpreadKeys(valueBytes)
	keys, gets, began := stallMove(), 0, time.Now()
	endMove := func() {
		if gets < requiredGets {
			violate(object{"slow": true,
				"summary": fmt.Sprintf("finished %d Gets during a move, but the course requires %d in %v", gets, requiredGets, limit),
				"details": t.explain("A new group was down, so the move could not finish. The old group must keep " +
					"serving the shards that do not move.")})
		}
		delete(departed, 1)
	}
	deadline := time.AfterFunc(2*limit, endMove)
	for ; gets < requiredGets && (gets%getsPerRound > 0 || time.Since(began) < limit); gets++ {
		t.get(keys[gets%len(keys)])
	}
	deadline.Stop()
	endMove()
}

func runTest(client string) {
	defer close(testEnded)
	defer exitOnPanic()
	switch t := (tester{newClerk(), client, map[string]string{}, map[string]uint64{}}); settings.Test {
	case speedTest:
		t.testSpeed()
	case snapshotSizeTest:
		t.testSnapshotSize()
	case deletionTest:
		t.testDeletion()
	case progressTest:
		t.testProgress()
	case idleRestartTest:
		t.testIdleRestart()
	}
}

// continueTest returns after a call of the test has returned, so a stuck call makes the request time out.
func continueTest(client string) (done bool) {
	beginTest.Do(func() { go runTest(client) })
	time.Sleep(pollInterval)
	select {
	case <-testEnded:
		return true
	case <-callReturned:
		return false
	}
}
