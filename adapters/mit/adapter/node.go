// Package adapter runs one server of a Raft that was written for the lab of MIT 6.5840 as an Orrery
// node. It plays the parts of the lab's network and tester.
//
// Goroutines run one at a time, and only a write can interrupt one, so nothing but the output needs a lock.
package adapter

import (
	"bufio"
	"encoding/json"
	"fmt"
	"math/rand"
	"os"
	"reflect"
	"runtime"
	"runtime/debug"
)

// Lab describes a solution and its edition of the lab. The builder fills it in.
type Lab struct {
	Make         any   // The lab's Make function, whose types differ between editions.
	Extra        []any // The arguments for any parameters that the solution has added to Make.
	NewPersister func() any
	Module       string // The prefix of the solution's files in a stack trace.
	Restore      string // The line at which the solution reads its saved state.
	// The solution has code that sets a field of an ApplyMsg.
	FillsApplyMsg bool
	// The tester of this edition calls CondInstallSnapshot.
	ConditionalInstall bool
	// The tester of this edition rejects a repeated entry once it takes snapshots.
	RejectsRepeats bool
}

// A body has the fields of all messages that the node receives.
type body struct {
	Type      string   `json:"type"`
	MsgID     int      `json:"msg_id"`
	InReplyTo int      `json:"in_reply_to"`
	Self      string   `json:"node_id"`
	Names     []string `json:"node_ids"`
	Records   []record `json:"values"`
	Part      part     `json:"part"`
	Command   int      `json:"command"`
	Gob       []byte   `json:"gob"`
}

type message struct {
	Src  string
	Body body
}

type object = map[string]any

const memoryBeforeCollection = 256 << 20

var (
	lab       Lab
	persister any
	names     []string // The index of a name is the server's number.
	me        int
	// The solution may reseed or use the global generator, so the adapter has its own.
	random = rand.New(rand.NewSource(rand.Int63()))

	stdout      = *os.Stdout
	annotations *os.File
)

// The solution's logging must not change the run. Logging allocates memory, and a garbage collection
// reorders goroutines. It also creates maps, which share the runtime's generator with an unseeded
// math/rand.
func init() {
	runtime.GOMAXPROCS(1)
	*os.Stdout = *os.Stderr
	debug.SetGCPercent(-1)
	debug.SetMemoryLimit(memoryBeforeCollection)
	os.Setenv("GODEBUG", "randseednop=0") // Since Go 1.24, rand.Seed does nothing without this.
	rand.Seed(random.Int63())
}

// refuse ends the test without blaming the solution.
func refuse(format string, args ...any) {
	if staging {
		abandonStaging(fmt.Sprintf(format, args...))
	}
	fmt.Fprintf(&stdout, "%s\n", toJSON(object{"unsupported": "mit-raft: " + fmt.Sprintf(format, args...)}))
	os.Exit(2)
}

func toJSON(value any) []byte {
	text, err := json.Marshal(value)
	if err != nil {
		refuse("The adapter cannot encode a %T (%v).", value, err)
	}
	return text
}

func envelope(dest string, body []byte) []byte {
	return fmt.Appendf(nil, "{\"src\":%q,\"dest\":%q,\"body\":%s}\n", names[me], dest, body)
}

func send(dest string, body []byte) { writeAfterSaves(&stdout, envelope(dest, body)) }

func annotation(event any) []byte { return fmt.Appendf(nil, "@event %s\n", toJSON(event)) }

func report(event object) { writeAfterSaves(annotations, annotation(event)) }

// reportFinding does not wait for a Save, because a crash cannot undo a mistake. The event then
// belongs to the step that made the mistake, where `orrery debug` stops.
func reportFinding(event any) { annotations.Write(annotation(event)) }

func answer(request message, reply object) {
	reply["type"], reply["in_reply_to"] = request.Body.Type+"_ok", request.Body.MsgID
	send(request.Src, toJSON(reply))
}

func serverNumber(name string) int {
	for i := range names {
		if names[i] == name {
			return i
		}
	}
	return -1
}

func begin(description Lab) {
	var err error
	lab, persister = description, description.NewPersister()
	if annotations, err = os.OpenFile("/dev/annotations", os.O_WRONLY, 0); err != nil {
		refuse("The adapter runs only in Orrery's simulator (%v).", err)
	}
}

func loadDisk(greeting body) {
	names = greeting.Names
	me = serverNumber(greeting.Self)
	send("disk", []byte(`{"type":"load","msg_id":1}`))
}

func receiveFromDisk(reply body) {
	if reply.Type != "append_ok" {
		refuse("Your Raft saved more than the 16 MiB that the simulator can store.")
	}
	finishSave()
}

// Run handles the node's input until it ends.
func Run(description Lab) {
	var greeting message
	begin(description)
	for input := bufio.NewReaderSize(os.Stdin, 1<<16); ; {
		line, err := input.ReadBytes('\n')
		if err != nil {
			return
		}
		if m, ok := readPeerMessage(line); ok {
			receiveFromPeer(m)
			continue
		}
		var m message
		if err := json.Unmarshal(line, &m); err != nil {
			refuse("The adapter cannot read a message (%v). Use 'orrery try mit-raft'.", err)
		}
		switch {
		case m.Body.Self == clusterNode:
			runCluster(input, m)
		case m.Body.Type == "init":
			greeting = m
			loadDisk(m.Body)
		case m.Body.Type == "trial":
			go runTrial()
		case m.Body.Type == "load_ok":
			go startServer(m.Body.Records, greeting)
		case m.Src == "disk":
			receiveFromDisk(m.Body)
		default:
			configured = configured || m.Body.Type == "configure"
			go serveClient(m)
		}
	}
}

type raftServer interface{ GetState() (int, bool) }

type snapshotter interface {
	Snapshot(index int, snapshot []byte)
}

var (
	raft        raftServer
	startMethod reflect.Value         // A solution may give the command's type a name of its own.
	started     = make(chan struct{}) // Closed when Make has returned.
)

func hasSignatureOfStart(method reflect.Type) bool {
	return method.NumIn() == 1 && reflect.TypeOf(0).AssignableTo(method.In(0)) &&
		method.NumOut() == 3 && method.Out(2).Kind() == reflect.Bool
}

// findStart also accepts a renamed Start, if no other method takes any command and has its results.
func findStart(server reflect.Value) reflect.Value {
	if method := server.MethodByName("Start"); method.IsValid() && hasSignatureOfStart(method.Type()) {
		return method
	}
	var candidates []reflect.Value
	for i := 0; i < server.NumMethod(); i++ {
		if method := server.Method(i); hasSignatureOfStart(method.Type()) && method.Type().In(0).Kind() == reflect.Interface {
			candidates = append(candidates, method)
		}
	}
	if len(candidates) != 1 {
		refuse("The result of Make lacks the lab's Start method.")
	}
	return candidates[0]
}

func newApplyChannel() reflect.Value {
	return reflect.MakeChan(reflect.ChanOf(reflect.BothDir, reflect.TypeOf(lab.Make).In(3).Elem()), 0)
}

// makeServer calls Make, and returns its result with the Start method. The server reaches its peers at
// consecutive addresses.
func makeServer(number, servers, firstAddress int, persister any, applyCh reflect.Value) (raftServer, reflect.Value) {
	makeRaft := reflect.ValueOf(lab.Make)
	peers := reflect.MakeSlice(makeRaft.Type().In(0), servers, servers)
	for i := 0; i < servers; i++ {
		end := reflect.New(peers.Type().Elem().Elem())
		end.Elem().FieldByName("OrreryPeer").SetInt(int64(firstAddress + i))
		peers.Index(i).Set(end)
	}
	arguments := []reflect.Value{peers, reflect.ValueOf(number), reflect.ValueOf(persister), applyCh}
	for _, extra := range lab.Extra {
		argument := reflect.Zero(makeRaft.Type().In(len(arguments)))
		if extra != nil {
			argument = reflect.ValueOf(extra).Convert(argument.Type())
		}
		arguments = append(arguments, argument)
	}
	server, ok := makeRaft.Call(arguments)[0].Interface().(raftServer)
	if !ok {
		refuse("The result of Make lacks the lab's GetState method.")
	}
	return server, findStart(reflect.ValueOf(server))
}

func startServer(records []record, greeting message) {
	if restorePersister(records); len(saved.Snapshot) > 0 {
		restoreSnapshot(saved.Snapshot)
	}
	applyCh := newApplyChannel()
	go readApplyChannel(applyCh)
	answer(greeting, object{})
	mustReturn("Make", func() { raft, startMethod = makeServer(me, len(names), 0, persister, applyCh) })
	guessVariables()
	close(started)
	pollState()
}
