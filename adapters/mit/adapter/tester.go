package adapter

// This file uses GetState and Start as the lab's tester does, and notices calls that never return.

import (
	"fmt"
	"reflect"
	"strings"
	"time"
)

// A part has the values of LabPart in proto/workload.proto.
type part int

const (
	elections part = iota
	replication
	compaction
)

const (
	pollInterval  = 100 * time.Millisecond
	retryInterval = 2 * time.Second
	deadlockTime  = 10 * time.Second
	// The clients' commands lie between these two values, and those of the final agreement above both.
	firstCommand      = 101
	firstFinalCommand = 1_000_000
)

var (
	currentPart part
	calm        bool // The faults are over, and the handout's time limit for an agreement applies.
	agreed      bool
	violated    bool

	shownTerm, ledTerm = -1, -1 // ledTerm is -1 unless GetState last named this server as the leader.
	pollRequests       = make(chan struct{}, 1)
	lastActivity       string
	lastPoll           time.Time
)

// violate reports a failure. Later ones would only be its consequences.
func violate(event object) {
	if !violated {
		violated, event["type"] = true, "lab_violation"
		reportFinding(event)
	}
}

func getState() (term int, leads bool) {
	before := termGuess.number()
	mustReturn("GetState", func() { term, leads = raft.GetState() })
	compareWithState(before, term, leads)
	if leads && term != ledTerm {
		report(object{"type": "elected", "term": term, "lab_interface": "GetState"})
	} else if !leads && (ledTerm >= 0 || term != shownTerm) {
		report(object{"type": "role", "role": "non-leader", "term": term, "lab_interface": "GetState"})
	}
	shownTerm, ledTerm = term, -1
	if leads {
		ledTerm = term
	}
	return term, leads
}

// noteActivity asks for a call of GetState. A timer would cost a step of the simulator each time,
// and a server whose role has changed soon sends or handles another kind of RPC.
func noteActivity(rpc string) {
	observe()
	if now := time.Now(); rpc != lastActivity || now.Sub(lastPoll) >= pollInterval {
		lastActivity, lastPoll = rpc, now
		select {
		case pollRequests <- struct{}{}:
		default:
		}
	}
}

func pollState() {
	for range pollRequests {
		getState()
	}
}

func start(command int) (index, term int, leads bool) {
	mustReturn("Start", func() {
		results := startMethod.Call([]reflect.Value{reflect.ValueOf(command)})
		index, term, leads = toNumber(results[0]), toNumber(results[1]), results[2].Bool()
	})
	if leads {
		promisedIndex[command] = index
	}
	return index, term, leads
}

// seekAgreement submits commands as the lab's tester does when it allows retries. Other servers may
// depend on this one, so it continues after its own success.
func seekAgreement() {
	getState()
	agreed = agreed || currentPart == elections
	for command := firstFinalCommand * (me + 1); currentPart != elections; command++ {
		if _, _, leads := start(command); leads {
			time.Sleep(retryInterval)
		} else {
			time.Sleep(pollInterval)
		}
	}
}

func serveClient(m message) {
	growStack(0)
	switch m.Body.Type {
	case "configure":
		currentPart = m.Body.Part
		answer(m, object{})
	case "agree":
		if !calm {
			calm = true
			go func() { <-started; seekAgreement() }()
		}
		answer(m, object{"done": agreed})
	case "get_state":
		<-started
		term, leads := getState()
		answer(m, object{"term": term, "leader": leads})
	case "start":
		<-started
		index, term, leads := start(m.Body.Command)
		answer(m, object{"index": index, "term": term, "leader": leads})
	default:
		refuse("The lab's Raft cannot answer a %s request. Use 'orrery try mit-raft'.", m.Body.Type)
	}
}

// mustReturn reports a deadlock if a call of the solution takes longer than a whole agreement may.
func mustReturn(method string, call func()) {
	defer exitOnPanic()
	var timer *time.Timer
	began := time.Now()
	timer = time.AfterFunc(deadlockTime, func() {
		if time.Since(began) > deadlockTime+pollInterval { // The timer is late, so the whole server was paused.
			began = time.Now()
			timer.Reset(deadlockTime)
			return
		}
		violate(object{"blocked": true, "summary": fmt.Sprintf("did not return from %s within %v", method, deadlockTime),
			"details": "Its goroutines were waiting at these lines:\n" + strings.Join(waitingGoroutines(), "\n")})
	})
	call()
	timer.Stop()
}
