package adapter

// The last node runs the solution's Clerks. As in the lab, they share one process, survive every
// crash of the servers, and reach both sides of a partition. Each Clerk's RPCs are noted for reports.

import (
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"sync"
	"time"
)

// A Clerk has the methods of all editions. Before 2025, it returns no version and always "OK".
type Clerk struct {
	Get    func(key string) (value string, version uint64, err string)
	Put    func(key, value string, version uint64) (err string)
	Append func(key, value string)
}

type attempt struct {
	id, node, ledTerm int
	request, outcome  string
	line              string // Where the server filled in a reply that arrived.
}

// A caller is a Clerk or a controller.
type caller struct {
	clerk Clerk
	own   int    // The part of an address that identifies this caller, or 0 in a server.
	key   string // The key of the Clerk's current call.
	busy  bool
	// When the current call and its latest RPC began.
	began, lastAttempt time.Time
	attempts           []*attempt
	silence            time.Duration // If not 0, the next reply of a leader is lost, and Call fails this late.
	callsDepartedGroup bool          // Its latest RPC went to a group that had left.

	isController bool
	callsLeft    int // How many more RPCs it may send before it is cut off, or `unlimited`.
}

const (
	unlimited                    = -1
	shownAttempts, shownBytes    = 4, 64
	hastyAttempts                = 6
	busyCheckInterval, quietTime = 2 * time.Second, 6 * time.Second

	errorMaybe, errorNoKey, errorVersion = 13, 20, 22

	stillRunning = "had not returned from its handler"
)

var (
	// A call's later attempts are slowed down, because many Clerks never sleep.
	hastePause = 80 * time.Millisecond

	callers    []*caller
	clerks     = map[string]*caller{} // For each client.
	lastCaller = map[string]*caller{} // The Clerk or controller that serves a client's latest request.
	creating   sync.Mutex
	returnLine string // The return statement that a Clerk's method has just run.
)

func newCaller() *caller {
	c := &caller{own: perCaller * (len(callers) + 1), callsLeft: unlimited}
	callers = append(callers, c)
	return c
}

func callerAt(address int) *caller {
	if address < perCaller {
		return &caller{callsLeft: unlimited}
	}
	return callers[address/perCaller-1]
}

func (c *caller) begin(client string) {
	c.busy, c.began, c.attempts, lastCaller[client] = true, time.Now(), nil, c
}

func (c *caller) mayCall() bool {
	if c.callsLeft > 0 {
		c.callsLeft--
		return true
	}
	return c.callsLeft == unlimited
}

// newClerk gives each Clerk another time of creation, which some use as an ID.
func newClerk() *caller {
	<-configurationExists
	creating.Lock()
	defer creating.Unlock()
	time.Sleep(time.Millisecond)
	c, servers := newCaller(), controllerAddresses()
	if !isSharded() {
		servers = groupAddresses(0)
		random.Shuffle(len(servers), reflect.Swapper(servers)) // The lab shuffles them too.
	}
	c.clerk = service.NewClerk(servers, serverNames(0), c.own)
	return c
}

// Returned is deferred in the Clerk's methods.
func Returned(line *string) { returnLine = *line }

func shorten(text string, limit int) string {
	if len(text) > limit {
		return strings.ToValidUTF8(text[:limit], "") + "..."
	}
	return text
}

func describe(value any) string {
	text, _ := describeFields(reflect.ValueOf(value))
	return "{" + shorten(text, shownBytes) + "}"
}

func (c *caller) beginAttempt(id, node int, name string, args any) *attempt {
	if len(c.attempts) >= hastyAttempts && !c.isController {
		sleepUpTo(hastePause)
	}
	a := &attempt{id: id, node: node, outcome: stillRunning}
	if c.busy {
		a.request, c.attempts = name+describe(args), append(c.attempts, a)
		c.lastAttempt = time.Now()
	}
	return a
}

func (c *caller) endAttempt(a *attempt, r response, reply any) bool {
	silence, lost := c.silence, r.ledTerm > 0 && c.silence > 0
	if c.own == 0 || c.isController {
		lost = r.ledTerm > 0 && losesReply()
	}
	if lost {
		c.silence, reply = 0, reflect.New(reflect.TypeOf(reply).Elem()).Interface()
	}
	fromGob(r.Gob, reply)
	if a.ledTerm = r.ledTerm; c.busy {
		a.outcome = "replied " + describe(reply)
	}
	if lost {
		a.outcome += ", but the reply was lost"
		time.Sleep(silence)
	} else {
		a.line = r.line
	}
	return !lost
}

// decisiveAttempts leaves out repetitions and the refusals of followers.
func (c *caller) decisiveAttempts() (shown []*attempt) {
	attempts := c.attempts
	// An RPC that has only just begun says nothing about its handler.
	if n := len(attempts); n > 1 && attempts[n-1].outcome == stillRunning && time.Since(c.lastAttempt) <= longestSilence {
		attempts = attempts[:n-1]
	}
	for i, a := range attempts {
		last := len(shown) - 1
		// The latest RPC of a call that keeps retrying is only one of many.
		isDecisive := i == len(attempts)-1 && (last < 0 || !c.busy || time.Since(c.lastAttempt) > longestSilence)
		if last >= 0 && shown[last].node == a.node && shown[last].outcome == a.outcome && shown[last].request == a.request {
			shown[last] = a
		} else if a.ledTerm > 0 || isDecisive {
			shown = append(shown, a)
		}
	}
	if len(shown) > shownAttempts {
		shown = append(shown[:1:1], shown[len(shown)-shownAttempts+1:]...)
	}
	return shown
}

// describeAttempts returns the fields that observer/subjects/workload/check_mit_kv.c reads.
func (c *caller) describeAttempts() object {
	shown := c.decisiveAttempts()
	var lines []string
	for i, a := range shown {
		if i == 0 || a.request != shown[i-1].request {
			lines = append(lines, a.request)
		}
		server := names[a.node]
		if a.ledTerm > 0 {
			server += fmt.Sprintf(" (leader of term %d)", a.ledTerm)
		}
		outcome := a.outcome
		if a.line != "" {
			outcome += " at " + a.line
		}
		lines = append(lines, "  "+server+" "+outcome)
	}
	if c.busy && c.callsDepartedGroup && c.isController {
		return object{"attempts": "A controller kept calling a group that had left and no longer answers.\n" +
			"It must give up once another controller has finished the change."}
	} else if c.busy && c.callsDepartedGroup {
		lines = append(lines, "The Clerk then called a group that had left and no longer answers. It must query the configuration again.")
	}
	if c.busy && idleHint != "" {
		lines = append(lines, idleHint)
	}
	if len(shown) == 0 {
		return object{"attempts": strings.Join(lines, "\n")}
	}
	last := shown[len(shown)-1]
	return object{"attempts": strings.Join(lines, "\n"), "server": names[last.node], "call": last.id,
		"resent": len(c.attempts) > 1, "in_handler": last.outcome == stillRunning}
}

func describeStuckCall(client string) object {
	if c := lastCaller[client]; c != nil && (len(c.attempts) > 0 || c.callsDepartedGroup) {
		return c.describeAttempts()
	}
	if client == "" {
		return object{}
	}
	return object{"waits": describeWaits()}
}

// keysOfAllShards returns the test's keys, and another key for each shard that has none of them.
func keysOfAllShards() (keys []string) {
	const candidates = 100
	covered := map[int]bool{}
	for i := 0; i < max(candidates, settings.Keys); i++ {
		key := strconv.Itoa(i)
		if shard := service.ShardOf(key); i < settings.Keys || !covered[shard] {
			covered[shard], keys = true, append(keys, key)
		}
	}
	return keys
}

// keysToRead includes other keys only if the call may wait in a group that does not own the call's key.
// Reading them would otherwise hide that an idle group cannot finish a move.
func (c *caller) keysToRead() []string {
	waitsInHandler := time.Since(c.lastAttempt) > busyCheckInterval
	if isSharded() && (c.isController || waitsInHandler) {
		return keysOfAllShards()
	}
	return []string{c.key}
}

// keepServersBusy reads the keys for which a call still waits after the faults. The lab lets a handler
// wait until another command appears at its index, and that takes further commands. A quiet
// time comes first, because other solutions give up on a request only if nothing else happens.
func keepServersBusy() {
	read := map[string]bool{}
	for range time.Tick(busyCheckInterval) {
		for _, c := range callers {
			if !c.busy || min(time.Since(c.began), time.Since(faultsEnd)) <= quietTime {
				continue
			}
			// The total rate is bounded, because each Save costs more as a log without snapshots grows.
			keys := c.keysToRead()
			pause := pollInterval * time.Duration(len(keys))
			for _, key := range keys {
				if !read[key] {
					read[key] = true
					go func(waiting *caller, key string) {
						defer exitOnPanic()
						for reader := newClerk(); waiting.busy; time.Sleep(pause) {
							reader.clerk.Get(key)
						}
						read[key] = false
					}(c, key)
				}
			}
		}
	}
}

// run returns the value of a Get, in the form that node/protocols/workload/mit_kv.c describes.
func (c *caller) run(r request) (value any, err string) {
	switch r.Type {
	case "read":
		text, version, err := c.clerk.Get(c.key)
		if err == "ErrNoKey" || !service.Versioned && text == "" {
			return nil, "OK"
		} else if service.Versioned {
			return fmt.Sprintf("v%d:%s", version, text), err
		}
		return text, err
	case "cas":
		next, text, _ := strings.Cut(r.To[1:], ":")
		version, _ := strconv.ParseUint(next, 10, 64)
		return nil, c.clerk.Put(c.key, text, version-1)
	case "append":
		c.clerk.Append(c.key, r.Value)
		return nil, "OK"
	}
	return nil, c.clerk.Put(c.key, r.Value, 0)
}

func callClerk(r request) {
	if clerks[r.client] == nil {
		clerks[r.client] = newClerk()
	}
	c := clerks[r.client]
	c.begin(r.client)
	c.key, c.silence = strconv.Itoa(r.Key), time.Duration(r.SilenceMs)*time.Millisecond
	value, err := c.run(r)
	c.busy = false
	details := c.describeAttempts()
	reply := object{"lab_details": details}
	if r.Type == "read" {
		reply["value"] = value
	} else if r.Type == "cas" {
		details["line"] = returnLine
	}
	if err == "OK" {
		r.answer(reply)
		return
	}
	code, known := map[string]int{"ErrMaybe": errorMaybe, "ErrNoKey": errorNoKey, "ErrVersion": errorVersion}[err]
	if !known || r.Type == "read" {
		rule := "A Clerk must keep trying until Get can return OK or ErrNoKey, or until Put can return OK, ErrNoKey, ErrVersion or ErrMaybe."
		if returnLine != "" {
			rule += " It returned at " + returnLine + "."
		}
		method := "Put"
		if r.Type == "read" {
			method = "Get"
		}
		violate(object{"summary": fmt.Sprintf("got the error %q from a Clerk's %s", err, method), "details": rule})
		code = errorMaybe
	}
	reply["type"], reply["code"], reply["in_reply_to"] = "error", code, r.MsgID
	send(r.client, toJSON(reply))
}

func describeWaits() string {
	return strings.Join(strings.Fields(strings.Join(waitingGoroutines("/labrpc/", "/tester1/"), ",")), " ")
}
