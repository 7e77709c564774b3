package adapter

// The files whose names begin with "kv_" run the labs that follow Raft: kvraft and shardkv. Each node
// is one server, except for the last one, which runs the Clerks and the shard controller.
//
// The builder leaves these files out for the Raft lab, because even their variables would draw from
// the runtime's random generator, and so change the runs of older editions.

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"reflect"
	"time"
	"unsafe"
)

// A Service connects the adapter to a key/value lab. The builder writes its functions, because their
// types differ between the labs and their editions. An address is the number in a ClientEnd.
type Service struct {
	// These two return the objects that have RPC handlers.
	StartServer, StartController func(Seat) []any
	// The argument `own` must be added to each address that the result uses.
	NewClerk      func(servers []int, names []string, own int) Clerk
	NewController func(replicas []int, own int) Controller
	ShardOf       func(key string) int // It returns -1 if the solution has no such function.

	ControllerReplicas int  // 0 without shards.
	FirstGroup         int  // The ID of the first replica group.
	Versioned          bool // Put takes a version, as it has since 2025.
	HasSpeedTest       bool
}

// A Seat holds the arguments for starting a server.
type Seat struct {
	Peers, Controllers      []int
	Me, Group, MaxRaftState int
	Persister               any
}

// A request has the fields of all messages from node/protocols/workload/mit_kv.c.
type request struct {
	body
	client                  string
	Key, Keys, Group, Rival int
	Value, To, Stuck        string
	Only                    string // If this is "join" or "leave", the group must not do the opposite.
	Controllers             controllerFaults
	Test                    courseTest
	NoDelays                bool `json:"no_delays"`
	FaultsMs                int  `json:"faults_ms"`
	MaxRaftState            int  `json:"max_raft_state"` // 0 stands for the lab's value.
	SilenceMs               int  `json:"silence_ms"`
	CutAfter                int  `json:"cut_after"` // 0 if the controller meets no fault.
}

const (
	groupSize = 3
	// The lab's tests use these values.
	labMaxRaftState, toleratedExcess = 1000, 8
	compactionTime                   = 3 * time.Second
	// A server has had its chance to take a snapshot once it has received this many messages on applyCh.
	compactionChances = 10
)

var (
	service   Service
	settings  *request // The configure request, or nil before it has arrived.
	faultsEnd time.Time
	counters  []any

	maxRaftState = labMaxRaftState
)

func clerksNode() int { return len(names) - 1 }
func isSharded() bool { return service.ControllerReplicas > 0 }

func serversPerGroup() int {
	if isSharded() || trial != nil {
		return groupSize
	}
	return clerksNode()
}

func (r request) answer(reply object) { answer(message{r.client, r.body}, reply) }

// Counter registers a global variable that the solution increments.
func Counter(pointer any) { counters = append(counters, pointer) }

// Exits runs before log.Fatal and os.Exit, which print no stack trace. A Clerk may exit because its
// call is stuck, so this also shows the call that has been open longest.
func Exits(line string) {
	var oldest *caller
	for _, c := range callers {
		if c.busy && len(c.attempts) > 0 && (oldest == nil || c.began.Before(oldest.began)) {
			oldest = c
		}
	}
	if oldest != nil {
		fmt.Fprintf(os.Stderr, "The oldest open call began %.1f s ago:\n%s\n", time.Since(oldest.began).Seconds(), oldest.describeAttempts()["attempts"])
	}
	fmt.Fprintf(os.Stderr, "exit at %s\n", line)
}

// spreadCounters gives this process its own range of each counter. Until 2026, the lab's servers share
// one process that outlives their crashes, so a global counter yields unique IDs there.
func spreadCounters() {
	const ranges, rangeSize = 20_000, 100_000
	offset := reflect.ValueOf((1 + random.Intn(ranges)) * rangeSize)
	for _, pointer := range counters {
		counter := reflect.ValueOf(pointer)
		if store := counter.MethodByName("Store"); store.IsValid() && offset.CanConvert(store.Type().In(0)) {
			store.Call([]reflect.Value{offset.Convert(store.Type().In(0))})
		} else if counter = counter.Elem(); counter.CanInt() || counter.CanUint() {
			counter.Set(offset.Convert(counter.Type()))
		}
	}
}

// withRaft adds the field that the older testers read, and returns the Raft among the objects.
func withRaft(objects []any) ([]any, raftServer) {
	if len(objects) == 1 {
		if field := follow(reflect.ValueOf(objects[0])).FieldByName("rf"); field.IsValid() {
			objects = append(objects, reflect.NewAt(field.Type(), unsafe.Pointer(field.UnsafeAddr())).Elem().Interface())
		}
	}
	for i := len(objects) - 1; i >= 0; i-- {
		if server, ok := objects[i].(raftServer); ok {
			return objects, server
		}
	}
	return objects, nil
}

func newSeat(server int, persister any) Seat {
	group, limit := server/serversPerGroup(), -1
	if currentPart == compaction {
		limit = maxRaftState
	}
	return Seat{groupAddresses(group), controllerAddresses(), server % serversPerGroup(), service.FirstGroup + group, limit, persister}
}

// configure follows each start of the node, and only this request tells whether to take snapshots.
func configure(r request) {
	settings, currentPart, configured, undelayed = &r, r.Part, true, r.NoDelays
	if r.Test == speedTest || r.Test == progressTest { // The adapter's own pauses must not make a solution slow.
		spinPause, hastePause = time.Millisecond, time.Millisecond
	}
	if r.MaxRaftState > 0 {
		maxRaftState = r.MaxRaftState
	}
	if r.Test == idleRestartTest {
		prepareIdleRestart()
	}
	faultsEnd = time.Now().Add(time.Duration(r.FaultsMs) * time.Millisecond)
	time.AfterFunc(time.Until(faultsEnd), func() { calm = true })
	if me == clerksNode() {
		startControllerReplicas()
		close(started)
		joinFirstGroup()
		if r.Test == idleRestartTest {
			firstController.toggle(1)
		}
		keepServersBusy()
		return
	}
	spreadCounters()
	mustReturn("the function that starts the server", func() {
		receivers[0], raft = withRaft(service.StartServer(newSeat(me, persister)))
	})
	if raft == nil {
		refuse("The server has no field rf, which the lab's tester reads.")
	}
	receivers[0] = append(receivers[0], Inspector{})
	close(started)
	pollState()
}

// checkStateSize spares a server whose log is long only because its entries are not committed yet.
func checkStateSize() {
	if currentPart != compaction {
		if len(saved.Snapshot) > 0 {
			violate(object{"summary": "saved a snapshot although maxraftstate was -1",
				"details": "If maxraftstate is -1, a server must not take snapshots."})
		}
		return
	}
	toleratedRaftState := toleratedExcess * max(maxRaftState, labMaxRaftState)
	for began := time.Now(); len(saved.State) > toleratedRaftState && time.Since(began) < compactionTime; {
		time.Sleep(pollInterval)
	}
	if len(saved.State) > toleratedRaftState && receivedSinceCompaction >= compactionChances {
		violate(object{"oversized": true,
			"summary": fmt.Sprintf("kept %d bytes of Raft state, although maxraftstate was %d", len(saved.State), maxRaftState),
			"details": fmt.Sprintf("A server must take a snapshot when its Raft state approaches maxraftstate, and the lab's tests "+
				"allow at most %d bytes. The state did not shrink during the last %d messages on applyCh.",
				toleratedRaftState, receivedSinceCompaction)})
	}
}

// inspect ends a test. If a client is stuck, the reply says what this node is doing.
func inspect(stuck string) object {
	if me == clerksNode() {
		return describeStuckCall(stuck)
	}
	if stuck == "" {
		checkStateSize()
		return object{}
	}
	state := fmt.Sprintf("was not the leader in term %d", shownTerm)
	if ledTerm >= 0 {
		state = fmt.Sprintf("was the leader of term %d", ledTerm)
	}
	if lastReceived != unknown {
		state += fmt.Sprintf(", and its applyCh had reached index %d", lastReceived)
	}
	return object{"state": state, "leads": ledTerm >= 0, "waits": describeWaits()}
}

func serveRequest(r request) {
	growStack(0)
	defer exitOnPanic()
	switch r.Type {
	case "configure":
		if r.answer(object{}); settings == nil {
			configure(r)
		}
	case "inspect":
		r.answer(object{"lab_details": inspect(r.Stuck)})
	case "reconfigure":
		r.answer(object{"lab_details": reconfigure(r)})
	case "run_test":
		r.answer(object{"done": continueTest(r.client)})
	case "read", "write", "append", "cas":
		callClerk(r)
	default:
		refuse("A key/value lab cannot answer a %s request. Use 'orrery try mit-kv'.", r.Type)
	}
}

// RunService handles the node's input until it ends.
func RunService(description Lab, functions Service) {
	var greeting request
	service = functions
	begin(description)
	for input := bufio.NewReaderSize(os.Stdin, 1<<16); ; {
		line, err := input.ReadBytes('\n')
		if err != nil {
			return
		}
		if m, ok := readPeerMessage(line); ok {
			receiveFromNode(m, line)
			continue
		}
		var m struct {
			Src  string
			Body request
		}
		if err := json.Unmarshal(line, &m); err != nil {
			refuse("The adapter cannot read a message (%v). Use 'orrery try mit-kv'.", err)
		}
		switch m.Body.client = m.Src; {
		case m.Body.Self == clusterNode:
			runCluster(input, message{m.Src, m.Body.body})
		case m.Body.Type == "init":
			greeting = m.Body
			loadDisk(m.Body.body)
		case m.Body.Type == "trial":
			go runServiceTrial()
		case m.Body.Type == "load_ok":
			restorePersister(m.Body.Records)
			greeting.answer(object{})
		case m.Src == "disk":
			receiveFromDisk(m.Body.body)
		default:
			go serveRequest(m.Body)
		}
	}
}
