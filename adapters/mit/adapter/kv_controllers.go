package adapter

// The last node also runs the shard controller, and makes groups join and leave. Since 2025, a
// controller moves the shards itself, so it may crash halfway or compete with another controller.

import (
	"fmt"
	"slices"
	"strconv"
	"time"
)

// A Controller is the controller's Clerk until 2024, and a ShardCtrler since then.
type Controller struct {
	Begin, Join func(group int, servers []string) // Begin adds the first group.
	Leave       func(group int)
	Query       func() Configuration
	Recover     func() // InitController, or nil until 2024.
}

type Configuration struct {
	Number int
	Owners []int // The group of each shard.
	Groups []int
}

// These are the values of ControllerFaults in proto/workload.proto.
type controllerFaults int

const (
	steady controllerFaults = iota
	crashing
	competing
)

const timePerRPC = 15 * time.Millisecond // About as long as a group needs to commit a request.

type controller struct {
	Controller
	*caller
}

var (
	configurationExists = make(chan struct{})
	firstController     controller
	newest              Configuration // The latest one that Query has returned.
	proposed            Configuration // The latest one for which a group has been asked to join, since 2025.
	reconfiguring       bool
	// The lab shuts down a group that has left. Here, it only stops answering the last node, because
	// other groups may still need its shards.
	departed = map[int]bool{}
	// How many attempts to join have begun and ended, for each group.
	joinsBegun, joinsEnded = map[int]int{}, map[int]int{}
)

func startControllerReplicas() {
	for i, replicas := 0, controllerAddresses(); i < len(replicas); i++ {
		time.Sleep(time.Millisecond) // A solution may seed its timeouts from the clock.
		receivers[i], _ = withRaft(service.StartController(Seat{Peers: replicas, Me: i, Persister: lab.NewPersister()}))
	}
}

// Persistent wraps each value that Raft encodes for its persister. The controller never restarts, and
// its log only grows, so encoding that log for every Save would soon take most of a test's time.
// Staged servers run on the same node, but they do restart.
func Persistent(value any) any {
	if trial == nil && me == clerksNode() && len(replicas) == 0 {
		return 0
	}
	return value
}

func newController() controller {
	time.Sleep(time.Millisecond)
	c := newCaller()
	c.isController = true
	return controller{service.NewController(controllerAddresses(), c.own), c}
}

func joinFirstGroup() {
	if isSharded() {
		firstController = newController()
		firstController.Begin(service.FirstGroup, serverNames(0))
	}
	close(configurationExists)
}

// Proposes runs before ChangeConfigTo adds a group.
func Proposes(next Configuration) { proposed = next }

// latest replaces an outdated result of Query, so that the test does not act on it.
func (c controller) latest() Configuration {
	known, result := newest, c.Query()
	if result.Number < known.Number && trial == nil {
		violate(object{"summary": fmt.Sprintf("got configuration %d from Query after configuration %d", result.Number, known.Number),
			"details": "The shard controller's Query must return the latest configuration, even if its request has been repeated."})
	}
	if result.Number >= newest.Number {
		newest = result
	}
	return newest
}

// toggle adds a group, or removes it unless it is the last one.
func (c controller) toggle(group int) {
	id, groups := service.FirstGroup+group, c.latest().Groups
	if !slices.Contains(groups, id) {
		delete(departed, group)
		joinsBegun[group]++
		c.Join(id, serverNames(group))
		joinsEnded[group]++
	} else if len(groups) > 1 {
		joins := joinsEnded[group]
		c.Leave(id)
		// The group must keep running if another controller may be adding it again.
		if !slices.Contains(c.latest().Groups, id) && joinsBegun[group] == joins {
			departed[group] = true
		}
	}
}

// takeOver starts a controller, as the lab's tester does before each change that may meet a fault.
func takeOver(client string) controller {
	c := newController()
	c.begin(client)
	c.Recover()
	return c
}

// toggleInBackground returns a channel that is closed when the change has returned.
func (c controller) toggleInBackground(group int) chan struct{} {
	done := make(chan struct{})
	go func() {
		defer exitOnPanic()
		c.toggle(group)
		c.busy = false
		close(done)
	}()
	return done
}

// interrupt cuts off a controller in the middle of a change, and lets a new one finish that change.
// If controllers compete, the old one then continues.
func interrupt(r request) {
	old := takeOver(r.client)
	old.callsLeft = r.CutAfter
	old.toggleInBackground(r.Group)
	for old.busy && old.callsLeft > 0 {
		time.Sleep(pollInterval)
	}
	old.busy, old.callsLeft = false, 0
	takeOver(r.client).busy = false
	if settings.Controllers == competing {
		time.AfterFunc(time.Duration(r.SilenceMs)*time.Millisecond, func() { old.callsLeft = unlimited })
	}
}

// compete lets two controllers make changes at once. A third one starts in the middle, so it may
// still be repeating a change when the group that has left is shut down.
func compete(r request) {
	first, second := takeOver(r.client), takeOver(r.client)
	firstDone, secondDone := first.toggleInBackground(r.Group), second.toggleInBackground(r.Rival)
	time.Sleep(time.Duration(r.CutAfter) * timePerRPC)
	takeOver(r.client).busy = false
	lastCaller[r.client] = second.caller
	<-secondDone
	lastCaller[r.client] = first.caller
	<-firstDone
}

func describeGroup(id int) string {
	first := (id - service.FirstGroup) * groupSize
	if first < 0 || first >= clerksNode() {
		return fmt.Sprintf("group %d", id)
	}
	return fmt.Sprintf("group %d (%s-%s)", id, names[first], names[first+groupSize-1])
}

// describeMoves has an entry for each key whose shard has a new owner.
func describeMoves(before, after Configuration) object {
	moves := object{}
	for i := 0; i < settings.Keys; i++ {
		shard := service.ShardOf(strconv.Itoa(i))
		if shard >= 0 && shard < min(len(before.Owners), len(after.Owners)) && before.Owners[shard] != after.Owners[shard] {
			moves[strconv.Itoa(i)] = fmt.Sprintf("configuration %d gave shard %d to %s", after.Number, shard, describeGroup(after.Owners[shard]))
		}
	}
	return moves
}

// reconfigure does nothing during another change, so that changes do not pile up behind a fault.
func reconfigure(r request) object {
	if <-configurationExists; reconfiguring || !isSharded() {
		return object{}
	}
	reconfiguring = true
	c := firstController
	c.begin(r.client)
	before := c.latest()
	isMember := slices.Contains(before.Groups, service.FirstGroup+r.Group)
	switch {
	case r.Only == "join" && isMember, r.Only == "leave" && !isMember:
	case settings.Controllers == steady || c.Recover == nil:
		c.toggle(r.Group)
	case r.CutAfter == 0:
		last := takeOver(r.client)
		last.toggle(r.Group)
		last.busy = false
	case settings.Controllers == competing && r.Rival != r.Group:
		compete(r)
	default:
		interrupt(r)
	}
	after := c.latest()
	c.busy, reconfiguring = false, false
	return object{"moves": describeMoves(before, after)}
}
