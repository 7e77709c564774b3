package adapter

// This schedule tries to make a server vote twice in one term, so that the term has two leaders.

import (
	"errors"
	"slices"
	"time"
)

const (
	voteRule      = "A server votes for at most one candidate per term, so it may reset votedFor only when currentTerm rises."
	recordingRule = "A server votes for at most one candidate per term, so it must record every vote in votedFor, even if it already knew the term."
	reactionTime  = 400 * time.Millisecond // How long a server may take to act on a reply.
	electionLimit = 5 * time.Second
)

var (
	errOvertaken = errors.New("a new election began before the candidates' requests had arrived")
	errNoVote    = errors.New("a candidate did not become the leader after its request had reached a voter")
)

// A rivalry says what happens around the first vote.
type rivalry struct {
	asksRival bool // The first candidate asks the second one before it asks the voter.
	informed  bool // The voter learns the term before it votes, so the vote is a separate change of its state.
	heartbeat bool // The voter hears from the winner.
	crash     bool // The voter and the winner crash and restart.
	waits     bool // The second request comes late, because a server may refuse votes for a while.
}

// findHeld returns the oldest held request between two servers that was sent in a term, or nil.
func (c *cluster) findHeld(from, to *replica, term int, fromLeader bool) *stagedCall {
	for _, call := range c.held {
		if call.goes(from, to) && call.term == term && call.fromLeader == fromLeader {
			return call
		}
	}
	return nil
}

// release delivers a held request, if there is one, and waits for the reply.
func (c *cluster) release(call *stagedCall) bool {
	if call == nil {
		return false
	}
	c.held = slices.DeleteFunc(c.held, func(other *stagedCall) bool { return other == call })
	c.deliver(call)
	return c.await(reactionTime, func() bool { return call.answered })
}

// findRivals returns two candidates of one term, in the order of their requests, and a voter that has
// not reached that term. If the voter must be `informed`, it has a held request too.
func (c *cluster) findRivals(informed bool) (first, second, voter *replica) {
	for i, voter := range c.servers {
		first, second = c.servers[(i+1)%stagedServers], c.servers[(i+2)%stagedServers]
		a, b := c.findHeld(first, voter, first.term, false), c.findHeld(second, voter, first.term, false)
		if slices.Index(c.held, b) < slices.Index(c.held, a) {
			first, second = second, first
		}
		if a != nil && b != nil && first.term == second.term && voter.term < first.term &&
			(!informed || c.findHeld(voter, first, voter.term, false) != nil) {
			return first, second, voter
		}
	}
	return nil, nil, nil
}

func (r rivalry) play(c *cluster) error {
	began, firstTerm := time.Now(), c.servers[stagedServers-1].term
	// A request that raises no term is a pre-vote, without which nobody would become a candidate.
	c.reroute(func(call *stagedCall) {
		if call.term == firstTerm && c.servers[call.to].term == firstTerm {
			c.deliver(call)
		} else {
			c.hold(call)
		}
	})
	c.await(electionLimit, func() bool { return len(c.held) > 0 })
	timeout := time.Since(began)
	var winner, rival, voter *replica
	if !c.await(electionLimit, func() bool { winner, rival, voter = c.findRivals(r.informed); return voter != nil }) {
		return errors.New("no two servers became candidates in the same term")
	}
	term := winner.term
	c.step("%v and %v became candidates in term %d, and their requests were delayed.", winner, rival, term)
	if err := r.electWinner(c, winner, rival, voter); r.informed && errors.Is(err, errNoVote) {
		return nil // A server that votes only on entering a term has no later vote to save.
	} else if err != nil {
		return err
	}
	requests := []*stagedCall{c.findHeld(rival, voter, term, false), c.findHeld(rival, winner, term, false)}
	if r.crash {
		winner.crash()
		voter.crash()
		winner, voter = winner.restart(), voter.restart()
		c.step("%v and %v crashed, and restarted from their persisters.", voter, winner)
	}
	if r.waits {
		c.pause(timeout)
	}
	if rival.term != term || voter.term > term {
		return errOvertaken
	}
	c.step("The requests of %v reached %v and %v.", rival, voter, winner)
	if !c.release(requests[0]) {
		return errors.New("the voter did not answer the second candidate")
	}
	c.release(requests[1])
	c.pause(reactionTime)
	return nil
}

func (r rivalry) electWinner(c *cluster, winner, rival, voter *replica) error {
	term := winner.term
	leads := func() bool { return winner.leads && winner.term == term }
	if r.informed && c.release(c.findHeld(voter, winner, voter.term, false)) {
		c.step("An older request of %v reached %v, which replied.", voter, winner)
	}
	if request := c.findHeld(winner, rival, term, false); r.asksRival && c.release(request) {
		c.step("The request of %v reached %v.", winner, rival)
		c.await(lossDelay, leads)
	} else if request != nil {
		c.lose(request)
	}
	if !leads() && c.release(c.findHeld(winner, voter, term, false)) {
		c.step("The request of %v reached %v.", winner, voter)
	}
	if winner.term != term {
		return errOvertaken
	}
	if !c.await(reactionTime, leads) {
		return errNoVote
	}
	c.step("%v became the leader.", winner)
	if r.heartbeat {
		c.await(reactionTime, func() bool { return c.findHeld(winner, voter, term, true) != nil })
		if !c.release(c.findHeld(winner, voter, term, true)) {
			return errors.New("a new leader sent no heartbeat")
		}
		c.step("A heartbeat of %v reached %v.", winner, voter)
	}
	return nil
}
