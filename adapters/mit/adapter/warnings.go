package adapter

// The adapter compares the guessed variables with the rules of figure 2 whenever the solution holds
// no lock. The result is only ever a warning, which names the line that made the change. The staged
// schedules decide whether the change does harm.

import (
	"fmt"
	"strings"
)

type variables struct{ term, vote, commit, logLength int }

var (
	watching bool
	// The variables after the last assignment, at the last observation, and at the last Save.
	assigned, observed, lastSaved variables
	observedLog                   []entry
	// The lines that last changed the vote, raised commitIndex and shortened the log.
	voteLine, commitLine, truncationLine site

	votedTerm = unknown // The term in which the server was seen to cast its current vote.
	// The number of running RPC handlers for each calling server, and how many of them concern votes.
	handlersFor, voteHandlersFor = map[int]int{}, map[int]int{}
)

func readVariables() variables {
	return variables{termGuess.number(), voteGuess.number(), commitGuess.number(), logSlice().Len()}
}

func beginWatching() {
	watching = true
	assigned = readVariables()
	observed, lastSaved = assigned, assigned
}

// New fields must come last, so that older recordings still replay.
type warning struct {
	Details    string `json:"details"`
	Place      string `json:"place"`
	Summary    string `json:"summary"`
	Type       string `json:"type"`
	Callers    string `json:"callers,omitempty"`
	NeedsCrash bool   `json:"needs_crash,omitempty"` // Only a crash can turn the mistake into a failure.
}

const savingRule = "A server must save currentTerm and votedFor with its persister before it replies to an RPC."

// warn reports every occurrence, because Orrery aims a partition at each one.
func warn(at site, summary, rule string, basis ...*guess) {
	for _, g := range basis {
		if !g.trusted() {
			return
		}
	}
	details := rule + "\nThis may be harmless."
	if len(basis) > 0 {
		details += " Orrery guessed the meaning of your variables from their names and types."
	}
	if at.line != "" {
		reportFinding(warning{details, at.line, summary, "lab_warning", at.describeCallers(), rule == savingRule})
	}
}

// Assigned runs after each statement of the solution that assigns to a field.
func Assigned(line string) {
	if !watching {
		return
	}
	now := readVariables()
	if now.vote != assigned.vote {
		voteLine = newSite(line)
	}
	if now.commit > assigned.commit {
		commitLine = newSite(line)
	}
	if now.logLength < assigned.logLength {
		truncationLine = newSite(line)
	}
	assigned = now
}

func noteSave() {
	if watching {
		lastSaved = readVariables()
	}
}

func isServer(number int) bool { return 0 <= number && number < len(names) }

func checkVote(now variables) {
	if now.term != observed.term {
		votedTerm = unknown
	}
	if now.vote == observed.vote {
		return
	}
	requested := voteHandlersFor[now.vote] > 0
	if requested || isServer(now.vote) && now.vote != me && handlersFor[now.vote] == 0 {
		voteGuess.test(requested)
	}
	// Only a negative number clearly means that the server may vote again.
	if votedTerm == now.term && isServer(observed.vote) && (requested || now.vote < 0) {
		change := fmt.Sprintf("cleared the vote for %s", names[observed.vote])
		if requested {
			change = fmt.Sprintf("changed the vote from %s to %s", names[observed.vote], names[now.vote])
		}
		warn(voteLine, fmt.Sprintf("%s within term %d", change, now.term), voteRule, &termGuess, &voteGuess)
	}
	votedTerm = unknown
	if requested || now.vote == me && now.term != observed.term {
		votedTerm = now.term
	}
}

// checkTruncation looks for a log that has lost entries of the current term from its end. They came
// from the current leader, so they cannot have conflicted with that leader's log.
func checkTruncation(now variables, log []entry) {
	kept, had := len(log), len(observedLog)
	// With snapshots, the first entry may be a placeholder for the discarded ones.
	if kept >= had || kept < 2 && currentPart == compaction || observedLog[had-1].term != now.term {
		return
	}
	for i := range log {
		if log[i] != observedLog[i] {
			return
		}
	}
	warn(truncationLine, fmt.Sprintf("shortened the log from length %d to %d without a conflict", had, kept),
		truncationRule, &termGuess, &logGuess)
}

func checkCommit(now variables) {
	if now.commit <= observed.commit || now.term != ledTerm || now.term != observed.term || currentPart == compaction {
		return
	}
	for _, e := range observedLog {
		if e.term == now.term {
			return
		}
	}
	warn(commitLine, fmt.Sprintf("raised commitIndex to %d without an entry from term %d", now.commit, now.term),
		commitRule, &termGuess, &logGuess, &commitGuess)
}

func observe() {
	if !watching || locksHeld > 0 {
		return
	}
	now, slice := readVariables(), logSlice()
	checkVote(now)
	if n := now.logLength; n != len(observedLog) || n > 0 && readEntry(slice, n-1) != observedLog[n-1] {
		log := make([]entry, n)
		for i := range log {
			log[i] = readEntry(slice, i)
		}
		checkTruncation(now, log)
		observedLog = log
	}
	checkCommit(now)
	observed, commitLine, truncationLine = now, site{}, site{}
}

// watchHandler runs an RPC handler, and checks that a vote for the caller is saved before the reply.
func watchHandler(from int, name string, handler func()) {
	concernsVotes := 0
	if strings.Contains(name, "Vote") {
		concernsVotes = 1
	}
	handlersFor[from]++
	voteHandlersFor[from] += concernsVotes
	handler()
	observe()
	handlersFor[from]--
	voteHandlersFor[from] -= concernsVotes
	// Another handler for the same caller may have cast the vote, and may be about to save it.
	if concernsVotes == 0 || handlersFor[from] > 0 || locksHeld > 0 || len(saved.State) == 0 {
		return
	}
	if observed.vote == from && votedTerm == observed.term && (lastSaved.vote != from || lastSaved.term != votedTerm) {
		warn(voteLine, fmt.Sprintf("voted for %s, but %s replied without saving the vote", names[from], name),
			savingRule, &termGuess, &voteGuess)
	}
}
