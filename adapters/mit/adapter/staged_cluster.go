package adapter

// A staged schedule runs three servers in one process, as the lab's tester does, and decides the fate
// of every RPC. It does only what a real network and real crashes can do. Harm is judged by GetState
// and applyCh alone, so a schedule that goes astray cannot fail a correct Raft.

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"os"
	"reflect"
	"time"
	"unsafe"
)

const (
	stagedServers = 3
	stagedLatency = 2 * time.Millisecond
	lossDelay     = 50 * time.Millisecond // How long a call takes to fail.
	longestCall   = 7 * time.Second       // The lab's network takes at most this long to give up.
	awaitInterval = 10 * time.Millisecond
	// From this number on, a command fills three bytes of a gob, so it is easy to find in a request.
	firstStagedCommand = 700_001
)

// A replica is one incarnation of a server.
type replica struct {
	cluster     *cluster
	number      int
	raft        raftServer
	start       reflect.Value
	persister   any
	applied     map[any]bool
	term        int // This field and the next hold the last result of GetState.
	leads       bool
	polling     bool
	up, crashed bool
}

// A stagedCall's term and fromLeader describe its sender at the time of sending.
type stagedCall struct {
	from                 *replica
	to, term             int
	fromLeader, answered bool
	method               string
	request              []byte
	reply                chan []byte // Nil data means that the call has failed.
}

type application struct {
	server  *replica
	command any
}

type cluster struct {
	servers     [stagedServers]*replica
	route       func(*stagedCall) // It delivers, loses or holds each request.
	held        []*stagedCall
	leaders     map[int]*replica    // By term.
	applied     map[int]application // By index.
	lastCommand int
	rule        string // The rule of figure 2 that the schedule tests.
	steps       string
}

// The number in a ClientEnd identifies the caller in this list, and the server that it calls.
var replicas []*replica

func newCluster(rule string) *cluster {
	c := &cluster{leaders: map[int]*replica{}, applied: map[int]application{}, lastCommand: firstStagedCommand - 1, rule: rule}
	c.route = c.hold
	fmt.Fprintln(os.Stderr, "Orrery starts a new cluster of three servers.")
	for i := range c.servers {
		c.servers[i] = &replica{number: i}
	}
	for i := range c.servers {
		c.boot(i, lab.NewPersister())
		time.Sleep(stagedLatency) // A solution may seed its timeouts from the clock.
	}
	return c
}

// step adds a sentence to the report, and prints it among the solution's own logging.
func (c *cluster) step(format string, args ...any) {
	sentence := fmt.Sprintf(format, args...)
	c.steps += "\n  " + sentence
	fmt.Fprintln(os.Stderr, "Orrery:", sentence)
}

func (c *cluster) reportHarm(property, summary string) {
	violate(object{"staged": property, "summary": summary, "details": "Orrery staged these steps:" + c.steps + "\n" + c.rule})
}

// await returns false if the condition does not hold in time, or if the schedule has done harm.
func (c *cluster) await(limit time.Duration, condition func() bool) bool {
	for began := time.Now(); !violated && !condition() && time.Since(began) < limit; time.Sleep(awaitInterval) {
		for _, s := range c.servers {
			go s.poll()
		}
	}
	return !violated && condition()
}

func (c *cluster) pause(length time.Duration) { c.await(length, func() bool { return false }) }

// --- servers ---

func (s *replica) String() string { return fmt.Sprintf("n%d", s.number) }

func (c *cluster) boot(number int, persister any) *replica {
	s := &replica{cluster: c, number: number, persister: persister, applied: map[any]bool{}}
	firstAddress, applyCh := len(replicas)*stagedServers, newApplyChannel()
	c.servers[number], replicas = s, append(replicas, s)
	requireApplyFields(applyCh)
	go s.readApplyChannel(applyCh)
	mustReturn("Make", func() { s.raft, s.start = makeServer(number, stagedServers, firstAddress, persister, applyCh) })
	s.up = true
	mustReturn("GetState", s.poll)
	return s
}

func (s *replica) poll() {
	if !s.up || s.polling {
		return
	}
	defer exitOnPanic()
	s.polling = true
	s.term, s.leads = s.raft.GetState()
	if s.polling = false; !s.leads || s.crashed {
		return
	}
	if first := s.cluster.leaders[s.term]; first != nil && first.number != s.number {
		s.cluster.reportHarm("election-safety", fmt.Sprintf("%v and %v were both leaders of term %d", first, s, s.term))
	}
	s.cluster.leaders[s.term] = s
}

func (s *replica) readApplyChannel(applyCh reflect.Value) {
	for m, open := applyCh.Recv(); open && !s.crashed; m, open = applyCh.Recv() {
		index, command := toNumber(m.FieldByName("CommandIndex")), describeCommand(m.FieldByName("Command").Interface())
		if !m.FieldByName("CommandValid").Bool() || index < 1 {
			continue
		}
		if first, known := s.cluster.applied[index]; known && first.command != command {
			s.cluster.reportHarm("state-machine-safety",
				fmt.Sprintf("%v applied a different command at index %d than %v did", s, index, first.server))
		}
		s.cluster.applied[index], s.applied[command] = application{s, command}, true
	}
}

// submit returns the new command, or 0 if the server refuses it.
func (s *replica) submit() (command int) {
	s.cluster.lastCommand++
	mustReturn("Start", func() {
		if s.start.Call([]reflect.Value{reflect.ValueOf(s.cluster.lastCommand)})[2].Bool() {
			command = s.cluster.lastCommand
		}
	})
	return command
}

// crash ignores whatever the server does from now on. Go cannot end goroutines, so it also takes the
// server's locks, which stops most of them from using up the simulator's time.
func (s *replica) crash() {
	s.up, s.crashed = false, true
	contents := readPersister(s.persister)
	if s.persister = lab.NewPersister(); len(contents.State) > 0 {
		fillPersister(s.persister, contents)
	}
	fields := follow(reflect.ValueOf(s.raft))
	for i := 0; fields.Kind() == reflect.Struct && fields.CanAddr() && i < fields.NumField(); i++ {
		switch lock := reflect.NewAt(fields.Field(i).Type(), unsafe.Pointer(fields.Field(i).UnsafeAddr())).Interface().(type) {
		case *Mutex:
			go lock.inner.Lock()
		case *RWMutex:
			go lock.inner.Lock()
		}
	}
}

func (s *replica) restart() *replica { return s.cluster.boot(s.number, s.persister) }

// --- the network ---

func callInCluster(address int, method string, args, reply any) bool {
	from := replicas[address/stagedServers]
	if from.crashed {
		select {}
	}
	call := &stagedCall{from: from, to: address % stagedServers, method: method, request: toGob(args), reply: make(chan []byte, 2)}
	go from.poll()
	time.AfterFunc(stagedLatency, func() {
		if call.term, call.fromLeader = from.term, from.leads; call.to == from.number {
			from.cluster.deliver(call)
		} else {
			from.cluster.route(call)
		}
	})
	timer := time.AfterFunc(longestCall, func() { call.reply <- nil })
	data := <-call.reply
	if timer.Stop(); data != nil {
		fromGob(data, reply)
	}
	return data != nil
}

// carries looks for a command in the request. The answer only steers a schedule.
func (call *stagedCall) carries(command int) bool {
	return bytes.Contains(call.request, binary.BigEndian.AppendUint32(nil, uint32(command)<<1)[1:])
}

func (call *stagedCall) goes(from, to *replica) bool {
	return call.from == from && call.to == to.number
}

func (c *cluster) hold(call *stagedCall) { c.held = append(c.held, call) }

func (c *cluster) lose(call *stagedCall) { time.AfterFunc(lossDelay, func() { call.reply <- nil }) }

func (c *cluster) deliver(call *stagedCall) {
	receiver := c.servers[call.to]
	if !receiver.up {
		c.lose(call)
		return
	}
	go func() {
		defer exitOnPanic()
		data := toGob(callHandler(reflect.ValueOf(receiver.raft).MethodByName(call.method), call.request))
		if receiver.crashed {
			c.lose(call)
			return
		}
		go receiver.poll()
		time.Sleep(stagedLatency)
		call.answered = true
		call.reply <- data
	}()
}

// reroute applies to the held requests as well as to future ones.
func (c *cluster) reroute(route func(*stagedCall)) {
	held := c.held
	c.route, c.held = route, nil
	for _, call := range held {
		route(call)
	}
}
