package adapter

// Before any test, Orrery runs the whole service in one process without faults. What it does shows
// which parts of the lab are written. If it gets stuck or panics, the tests can explain that better.

import (
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"sync"
	"time"
)

// The parts of both labs, as in observer/check/try_traits.c.
const (
	servicePart = iota
	serviceSnapshotsPart
	shardsPart
	shardSnapshotsPart
	controllersPart
	allServiceParts
)

const (
	trialKeys, trialPuts, trialValueBytes = 10, 24, 500
	longestServiceTrial                   = 15 * time.Second
)

var (
	controllerCalls int
	lastReply       time.Time // Of any handler but Raft's.
	runningHandlers int
	shardRequested  bool // A group has received an RPC from a controller or another group.
)

func callInTrial(c *caller, replica int, method string, args, reply any) bool {
	isRaft := strings.HasPrefix(method, "Raft.")
	toGroup := !isRaft && replica >= service.ControllerReplicas
	shardRequested = shardRequested || toGroup && (c.own == 0 || c.isController)
	if c.isController {
		controllerCalls++
	}
	if time.Sleep(trialLatency); receivers[replica] == nil {
		return false
	}
	if !isRaft {
		runningHandlers++
		defer func() { runningHandlers, lastReply = runningHandlers-1, time.Now() }()
	}
	fromGob(callLocally(replica, method, args), reply)
	trial.answered = trial.answered || toGroup && !reflect.ValueOf(reply).Elem().IsZero()
	return true
}

func happensSoon(event *bool) bool {
	for began := time.Now(); !*event && time.Since(began) < compactionTime; {
		time.Sleep(pollInterval)
	}
	return *event
}

func startTrialGroup(group int) {
	for server := group * groupSize; server < (group+1)*groupSize; server++ {
		time.Sleep(time.Millisecond) // A solution may seed its timeouts from the clock.
		objects, _ := withRaft(service.StartServer(newSeat(server, lab.NewPersister())))
		receivers[serverAddress(server)/perReplica] = objects
	}
}

// fillLog gives a chance to a solution that takes a snapshot after a fixed number of entries.
func fillLog() {
	var clerks sync.WaitGroup
	for i := 0; i < trialKeys && !trial.compacted; i++ {
		clerks.Add(1)
		go func() {
			defer clerks.Done()
			for clerk, n := newClerk().clerk, 0; n < trialPuts && !trial.compacted; n++ {
				clerk.Put("0", "x", 0)
			}
		}()
	}
	clerks.Wait()
}

// exerciseService returns the first part that had its chance to act and did nothing.
func exerciseService(firstPart int) int {
	startControllerReplicas()
	close(started)
	startTrialGroup(0)
	joinFirstGroup()
	clerk := newClerk().clerk
	for i := 0; i < trialPuts && (i < trialKeys || !trial.compacted); i++ {
		clerk.Put(strconv.Itoa(i%trialKeys), strings.Repeat("x", trialValueBytes), uint64(i/trialKeys))
	}
	if clerk.Get("0"); !trial.answered {
		return firstPart
	}
	if isSharded() {
		startTrialGroup(1)
		shardRequested = false
		if firstController.toggle(1); !happensSoon(&shardRequested) {
			return shardsPart
		}
	}
	if fillLog(); !happensSoon(&trial.compacted) {
		return firstPart + 1
	}
	if trial.parts == allServiceParts {
		c := newController()
		controllerCalls = 0
		if c.Recover(); controllerCalls == 0 {
			return controllersPart
		}
	}
	return trial.parts
}

func runServiceTrial() {
	firstPart, parts := servicePart, shardsPart
	if isSharded() && service.Versioned {
		firstPart, parts = shardsPart, allServiceParts
	} else if isSharded() {
		firstPart, parts = shardsPart, controllersPart
	}
	fmt.Fprintf(&stdout, "service %d versions=%t speed=%t\n", firstPart, service.Versioned, service.HasSpeedTest)
	names, currentPart = []string{"trial"}, compaction
	t := beginTrial(parts)
	t.report("early", parts)
	result := make(chan int)
	go func() { result <- exerciseService(firstPart) }()
	select {
	case written := <-result:
		t.report("final", written)
	case <-time.After(longestServiceTrial):
		if isStuck := runningHandlers > 0 && time.Since(lastReply) > shortestTrial; !t.answered && !isStuck {
			parts = firstPart
		}
		t.report("final", parts)
	}
}
