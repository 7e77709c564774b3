package adapter

// Before any test, Orrery runs three servers in one process without faults. What they do shows which
// parts of the lab are written, and whether a line polls so often that it makes the tests slow.

import (
	"fmt"
	"reflect"
	"strings"
	"time"
)

// The parts of the lab, in order.
const (
	electionPart = iota
	logPart
	persistencePart
	snapshotPart
	allParts
)

const (
	trialServers   = 3
	trialLatency   = 5 * time.Millisecond
	trialInterval  = 40 * time.Millisecond
	shortestTrial  = time.Second
	longestTrial   = 6 * time.Second
	trialSnapshots = 3 * trialServers // The trial ends after this many calls of Snapshot.
	busyRate       = 250              // Timers per second at one line of one server.
)

type trialRun struct {
	began   time.Time
	servers [trialServers]raftServer
	polled  [trialServers]time.Time // When GetState last returned.
	parts   int                     // The number of parts in this edition of the lab.

	answered, applied, saved, compacted bool
	snapshotCalls                       int
	stateSizes                          map[any]int // For each persister.

	// These maps have a key for each line.
	timers, iterations map[string]int
	timerRates         map[string]float64
	spun               bool
}

var trial *trialRun // Nil in a test.

func (t *trialRun) call(peer int, name string, args, reply any) bool {
	request := toGob(args)
	time.Sleep(trialLatency)
	if t.servers[peer] == nil {
		return false
	}
	result := callHandler(reflect.ValueOf(t.servers[peer]).MethodByName(name), request)
	t.answered = t.answered || !reflect.ValueOf(result).Elem().IsZero()
	data := toGob(result)
	time.Sleep(trialLatency)
	fromGob(data, reply)
	return true
}

func (t *trialRun) noteSave(persister any, contents record) {
	t.saved = t.saved || len(contents.State) > 0
	t.compacted = t.compacted || len(contents.Snapshot) > 0 ||
		t.snapshotCalls > 0 && len(contents.State) < t.stateSizes[persister]
	t.stateSizes[persister] = len(contents.State)
}

func (t *trialRun) readApplyChannel(server int, applyCh reflect.Value) {
	applied := []any{nil}
	for m, open := applyCh.Recv(); open; m, open = applyCh.Recv() {
		t.applied = true
		if !m.FieldByName("CommandValid").Bool() || toNumber(m.FieldByName("CommandIndex")) != len(applied) {
			continue
		}
		applied = append(applied, describeCommand(m.FieldByName("Command").Interface()))
		if s, ok := t.servers[server].(snapshotter); ok && t.parts == allParts && len(applied)%snapshotInterval == 0 {
			t.snapshotCalls++
			s.Snapshot(len(applied)-1, encodeSnapshot(applied))
		}
	}
}

func (t *trialRun) runServer(number int) {
	applyCh := newApplyChannel()
	go t.readApplyChannel(number, applyCh)
	server, start := makeServer(number, trialServers, 0, lab.NewPersister(), applyCh)
	t.servers[number] = server
	if _, ok := server.(snapshotter); !ok {
		t.parts = snapshotPart
	}
	for command := firstCommand + number; ; command += trialServers {
		time.Sleep(trialInterval)
		if _, leads := server.GetState(); leads {
			start.Call([]reflect.Value{reflect.ValueOf(command)})
		}
		t.polled[number] = time.Now()
	}
}

// partsWritten counts the parts before the first one that had its chance to act and did nothing.
func (t *trialRun) partsWritten() int {
	for _, polled := range t.polled {
		if time.Since(polled) > shortestTrial { // The tests can explain a deadlock.
			return allParts
		}
	}
	switch {
	case !t.answered:
		return electionPart
	case !t.applied && !lab.FillsApplyMsg: // Otherwise, it has a bug that the tests can explain.
		return logPart
	case t.applied && !t.saved:
		return persistencePart
	case t.snapshotCalls > trialServers && !t.compacted:
		return snapshotPart
	}
	return allParts
}

func busiest[Count int | float64](counts map[string]Count) (line string, most Count) {
	for place, count := range counts {
		if count > most || count == most && place < line {
			line, most = place, count
		}
	}
	return line, most
}

func (t *trialRun) advice() string {
	const remedy = ", which makes the tests slow. Wait on a channel or a sync.Cond, or sleep for at least 10 ms."
	if t.spun {
		line, _ := busiest(t.iterations)
		return "The loop at " + line + " spins without sleeping" + remedy
	}
	for line, count := range t.timers {
		t.timerRates[line] = float64(count) / trialServers / time.Since(t.began).Seconds()
	}
	if line, rate := busiest(t.timerRates); rate >= busyRate {
		return fmt.Sprintf("The timer at %s wakes a server about %.0f times per second%s", line, rate, remedy)
	}
	return ""
}

// report writes the line that observer/cli/programs/routes/mit_raft.c reads.
func (t *trialRun) report(stage string, written int) {
	fmt.Fprintf(&stdout, "%s %d/%d %s\n", stage, written, t.parts, strings.TrimSpace(describeMisuses()+t.advice()))
}

func (t *trialRun) hasSeenEverything() bool {
	return t.saved && t.applied && (t.compacted || t.parts < allParts) && time.Since(t.began) >= shortestTrial
}

func beginTrial(parts int) *trialRun {
	trial = &trialRun{began: time.Now(), parts: parts, stateSizes: map[any]int{},
		timers: map[string]int{}, iterations: map[string]int{}, timerRates: map[string]float64{}}
	calm = true
	return trial
}

func runTrial() {
	t := beginTrial(allParts)
	if _, found := newApplyChannel().Type().Elem().FieldByName("SnapshotValid"); !found {
		t.parts = snapshotPart
	}
	t.report("early", allParts)
	for i := range t.servers {
		go t.runServer(i)
		time.Sleep(trialLatency) // A solution may seed its timeouts from the clock.
	}
	// Reports along the way leave a result even if the solution panics or exhausts the steps.
	for time.Since(t.began) < longestTrial && !t.hasSeenEverything() && t.snapshotCalls <= trialSnapshots {
		time.Sleep(shortestTrial / 4)
		t.report("early", allParts)
	}
	t.report("final", t.partsWritten())
}

// Waits wraps the duration of a sleep or a timer.
func Waits(line string, duration time.Duration) time.Duration {
	if trial != nil && duration < time.Second/busyRate {
		trial.timers[line]++
	}
	return duration
}

// Ticks wraps the period of a ticker.
func Ticks(line string, period time.Duration) time.Duration {
	if trial != nil && period > 0 {
		trial.timerRates[line] = 1 / period.Seconds()
	}
	return period
}
