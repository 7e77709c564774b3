package adapter

// These schedules try to replace an entry that a leader has already applied.

import (
	"errors"
	"slices"
	"time"
)

const (
	savedLogRule   = "A server must save its log with its persister before it acknowledges or commits an entry."
	truncationRule = "A follower may delete entries only if they conflict with the leader's. A request that arrives late " +
		"must not remove entries that a newer request has added. The course's tester seldom delays " +
		"requests, so it may not notice this."
	commitRule = "A leader may commit by counting replicas only for an entry of its own term (see figure 8)."

	agreementLimit = 10 * time.Second
	applyTime      = time.Second // How long a leader may take to apply an entry that it has committed.
)

var errDeposed = errors.New("the leader lost its term or stopped sending entries")

// connect lets the servers of a group reach each other, and isolates the rest.
func (c *cluster) connect(deliver func(*stagedCall), group ...*replica) {
	c.reroute(func(call *stagedCall) {
		if slices.Contains(group, call.from) && slices.Contains(group, c.servers[call.to]) {
			deliver(call)
		} else {
			c.lose(call)
		}
	})
}

// awaitLeader returns the leader of the group's latest term, or nil.
func (c *cluster) awaitLeader(group ...*replica) (leader *replica) {
	c.await(agreementLimit, func() bool {
		for _, s := range group {
			if s.leads && !slices.ContainsFunc(group, func(other *replica) bool { return other.term > s.term }) {
				leader = s
			}
		}
		return leader != nil
	})
	return leader
}

// agree connects a group until all of its servers have applied a new command, and returns its leader.
func (c *cluster) agree(group ...*replica) (*replica, error) {
	c.connect(c.deliver, group...)
	for began := time.Now(); !violated && time.Since(began) < agreementLimit; {
		leader := c.awaitLeader(group...)
		if leader == nil {
			break
		}
		command := leader.submit()
		lacksCommand := func(s *replica) bool { return !s.applied[command] }
		if command == 0 {
			c.pause(awaitInterval)
		} else if c.await(retryInterval, func() bool { return !slices.ContainsFunc(group, lacksCommand) }) {
			return leader, nil
		}
	}
	return nil, errors.New("a connected majority did not agree on a command")
}

// settle gives all servers the same log.
func (c *cluster) settle() (leader, follower, other *replica, err error) {
	if leader, err = c.agree(c.servers[:]...); err != nil {
		return nil, nil, nil, err
	}
	return leader, c.servers[(leader.number+1)%stagedServers], c.servers[(leader.number+2)%stagedServers], nil
}

// replicate lets a leader send a command to one follower, and then gives it time to apply the command.
// Further requests would let the follower catch up, so they pass only now and then. All servers are
// isolated afterward.
func (c *cluster) replicate(leader, follower *replica, command int) error {
	const gap = 120 * time.Millisecond
	var carrier *stagedCall
	var delivered time.Time
	term := leader.term
	defer c.reroute(c.lose)
	c.reroute(func(call *stagedCall) {
		if !call.goes(leader, follower) || call.term != term || carrier != nil && time.Since(delivered) < gap {
			c.lose(call)
			return
		}
		if delivered = time.Now(); carrier == nil && call.carries(command) {
			carrier = call
		}
		c.deliver(call)
	})
	isSent := func() bool { return leader.applied[command] || carrier != nil && carrier.answered }
	// Some leaders send old entries, or anything at all, only together with a new entry.
	if !c.await(2*gap, func() bool { return !delivered.IsZero() }) || !c.await(retryInterval, isSent) {
		leader.submit()
	}
	if !c.await(retryInterval, isSent) || follower.term != term {
		return errDeposed
	}
	c.await(applyTime, func() bool { return leader.applied[command] })
	return nil
}

// commitOnTwo makes the leader apply a new command that only one follower has received.
func (c *cluster) commitOnTwo(leader, follower *replica) error {
	c.reroute(c.hold)
	command := leader.submit()
	if command == 0 || c.replicate(leader, follower, command) != nil || !leader.applied[command] {
		return errDeposed
	}
	c.step("The leader %v sent a command only to %v, and applied it.", leader, follower)
	return nil
}

// continueWithout lets two servers choose a leader and commit, which shows whether they kept the entry.
func (c *cluster) continueWithout(absent, first, second *replica) error {
	c.step("%v and %v elected a leader without %v, and received a new command.", first, second, absent)
	_, err := c.agree(first, second)
	return err
}

// A lostEntry crashes the two servers that have an entry, and restarts one of them.
type lostEntry struct{ restartsLeader bool }

func (l lostEntry) play(c *cluster) error {
	leader, follower, other, err := c.settle()
	if err != nil {
		return err
	}
	if err := c.commitOnTwo(leader, follower); err != nil {
		return err
	}
	leader.crash()
	follower.crash()
	absent, survivor := leader, follower
	if l.restartsLeader {
		absent, survivor = follower, leader
	}
	c.step("Both servers crashed, and %v restarted from its persister.", survivor)
	return c.continueWithout(absent, survivor.restart(), other)
}

// A lateRequest reaches a follower after a newer one. It is a heartbeat, unless it has an entry.
type lateRequest struct{ hasEntry bool }

func (l lateRequest) play(c *cluster) error {
	leader, follower, other, err := c.settle()
	if err != nil {
		return err
	}
	var late *stagedCall
	command := 0
	c.reroute(c.hold)
	if l.hasEntry {
		command = leader.submit()
	}
	c.connect(func(call *stagedCall) {
		if late == nil && call.goes(leader, follower) && (!l.hasEntry || call.carries(command)) {
			late = call
			c.lose(call) // The leader gives up on the call, although its request is still on the way.
		} else {
			c.deliver(call)
		}
	}, leader, follower)
	if !c.await(retryInterval, func() bool { return late != nil }) {
		return errDeposed
	}
	c.step("A request from %v to %v was delayed.", leader, follower)
	if err := c.commitOnTwo(leader, follower); err != nil {
		return err
	}
	if follower.term != late.term || !c.release(late) {
		return errDeposed
	}
	c.step("The delayed request reached %v.", follower)
	return c.continueWithout(leader, follower, other)
}

// electSilently returns the new leader of two servers, whose own requests are held.
func (c *cluster) electSilently(first, second *replica) *replica {
	c.connect(func(call *stagedCall) {
		if call.fromLeader && call.term >= c.servers[call.to].term {
			c.hold(call)
		} else {
			c.deliver(call)
		}
	}, first, second)
	return c.awaitLeader(first, second)
}

// figure8 needs only three servers. A long backlog is for a leader that adds an entry of its own term
// at once, but limits the size of its requests.
type figure8 struct{ backlog int }

func (f figure8) play(c *cluster) error {
	first, second, voter, err := c.settle()
	if err != nil {
		return err
	}
	c.reroute(c.lose)
	command := first.submit()
	for i := 1; i < f.backlog; i++ {
		first.submit()
	}
	c.step("The leader %v was cut off, and appended a command in term %d.", first, first.term)
	if c.electSilently(second, voter) == voter {
		second, voter = voter, second
	}
	if c.reroute(c.lose); command == 0 || second.submit() == 0 {
		return errors.New("two connected servers did not elect a leader")
	}
	c.step("%v won term %d, was cut off, and appended another command.", second, second.term)
	if c.electSilently(first, voter) != first {
		return errors.New("the server with the longest log did not win an election")
	}
	term := first.term
	// If the leader does not apply the command, then it may safely be replaced.
	if err := c.replicate(first, voter, command); err != nil || !first.applied[command] {
		return err
	}
	c.step("%v won term %d, sent its old command to %v, and applied it.", first, term, voter)
	return c.continueWithout(first, second, voter)
}
