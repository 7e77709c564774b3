package adapter

// This file carries the RPCs of Clerks and controllers, and those between groups. Unlike Raft's RPCs,
// they follow the lab's network closely, because a solution may rely on it: a call waits for as long
// as its handler runs, and no request arrives after its call has failed.

import (
	"bytes"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"
)

const (
	// An address is the sum of a node's number, a multiple of perReplica and a multiple of perCaller.
	perReplica, perCaller = 100, 10_000
	nowhere               = perReplica - 1

	// A server says regularly that it is still handling a request, so silence means a lost message.
	reminder                         = "still_handling"
	reminderInterval, longestSilence = 250 * time.Millisecond, 400 * time.Millisecond
	longestRequestDelay              = 100 * time.Millisecond
	longestRefusal                   = 100 * time.Millisecond // Of a call to a server that the lab has shut down.
	lostPercent                      = 10                     // Of the replies to servers and controllers.
)

// A response is a reply or a reminder.
type response struct {
	body
	ledTerm int    // The term that the server led when the request arrived, or 0.
	line    string // The line that last assigned to the reply, or "".
}

// An openReply belongs to a handler that is still running.
type openReply struct {
	pointer any
	line    string
}

var (
	receivers = map[int][]any{} // The objects with RPC handlers, for each replica in this process.
	openCalls = map[int]chan response{}

	openReplies []*openReply
)

// FillsReply runs before each assignment to a parameter that may be a handler's reply.
func FillsReply(line string, pointer any) {
	for _, reply := range openReplies {
		if reply.pointer == pointer {
			reply.line = line
		}
	}
}

// callWatchedHandler is like callHandler, but also notes which line filled in the reply.
func callWatchedHandler(handler reflect.Value, data []byte) *openReply {
	args, reply := decodeCall(handler, data)
	open := &openReply{pointer: reply.Interface()}
	openReplies = append(openReplies, open)
	handler.Call([]reflect.Value{args, reply})
	openReplies = slices.DeleteFunc(openReplies, func(other *openReply) bool { return other == open })
	return open
}

func controllerAddresses() (all []int) {
	for i := 0; i < service.ControllerReplicas; i++ {
		all = append(all, clerksNode()+i*perReplica)
	}
	return all
}

// In the trial run, the servers are further replicas in the only process.
func serverAddress(server int) int {
	if trial != nil {
		return (service.ControllerReplicas + server) * perReplica
	}
	return server
}

func groupAddresses(group int) (all []int) {
	for i := 0; i < serversPerGroup(); i++ {
		all = append(all, serverAddress(group*serversPerGroup()+i))
	}
	return all
}

func serverNames(group int) (all []string) {
	for i := 0; i < serversPerGroup(); i++ {
		all = append(all, fmt.Sprintf("server-%d-%d", service.FirstGroup+group, i))
	}
	return all
}

// Resolve returns the address for a server's name in the lab.
func Resolve(name string) int {
	var group, i int
	if _, err := fmt.Sscanf(name, "server-%d-%d", &group, &i); err != nil {
		return nowhere
	}
	if group < service.FirstGroup { // Since 2025, the controller keeps its state in group 0.
		return clerksNode()
	}
	return serverAddress((group-service.FirstGroup)*serversPerGroup() + i)
}

// CallByName replaces the body of Clnt.Call, which the lab has had since 2025.
func CallByName(own int, server, method string, args, reply any) bool {
	return CallService(own+Resolve(server), method, args, reply)
}

// CallService replaces the body of ClientEnd.Call.
func CallService(address int, method string, args, reply any) bool {
	node, replica := address%perReplica, address%perCaller/perReplica
	isRaft := strings.HasPrefix(method, "Raft.")
	if isRaft && me != clerksNode() || staging {
		return Call(address, method, args, reply)
	}
	growStack(0)
	delay()
	c := callerAt(address)
	c.callsDepartedGroup = departed[node/groupSize] && node != clerksNode()
	switch {
	case trial != nil:
		return callInTrial(c, replica, method, args, reply)
	case isRaft:
		fromGob(callLocally(replica, method, args), reply)
		return true
	case !c.mayCall() || node >= len(names) || holdsMove && isInOtherGroup(node):
		time.Sleep(longestSilence)
		return false
	case c.callsDepartedGroup:
		sleepUpTo(longestRefusal)
		return false
	case node == me: // The simulator's nodes have no link to themselves.
		time.Sleep(time.Millisecond)
		data := callLocally(replica, method, args)
		if c.isController && service.Versioned && losesReply() {
			return false
		}
		fromGob(data, reply)
		return true
	}
	return callRemotely(c, node, replica, method, args, reply)
}

func losesReply() bool { return !calm && random.Intn(100) < lostPercent }

func findHandler(replica int, method string) reflect.Value {
	kind, name, _ := strings.Cut(method, ".")
	for _, receiver := range receivers[replica] {
		object := reflect.ValueOf(receiver)
		handler := object.MethodByName(name)
		if follow(object).Type().Name() == kind && handler.IsValid() {
			checkSignature(method, handler.Type())
			return handler
		}
	}
	panic(fmt.Sprintf("there is no RPC handler named %s", method))
}

func callLocally(replica int, method string, args any) []byte {
	defer exitOnPanic()
	data := toGob(args)
	<-started
	return toGob(callHandler(findHandler(replica, method), data))
}

// readableStrings shows the keys and errors of an RPC on the timeline.
func readableStrings(value any) (text string) {
	const longest = 40
	v := follow(reflect.ValueOf(value))
	for i := 0; v.Kind() == reflect.Struct && i < v.NumField(); i++ {
		field := v.Type().Field(i)
		if v.Field(i).Kind() == reflect.String && v.Field(i).Len() < longest && isReadable(field) {
			text += fmt.Sprintf(`,"%s":%s`, field.Name, toJSON(v.Field(i).String()))
		}
	}
	return text
}

func callRemotely(c *caller, node, replica int, method string, args, reply any) bool {
	kind, name, _ := strings.Cut(method, ".")
	id, responses := newID(), make(chan response, 8)
	openCalls[id] = responses
	defer delete(openCalls, id)
	attempt := c.beginAttempt(id, node, name, args)
	sendToPeer(names[node], name, "msg_id", id, args, readableStrings(args)+
		fmt.Sprintf(`,"service":%q,"replica":%d,"sent_ms":%d`, kind, replica, time.Now().UnixMilli()))
	for {
		timer := time.NewTimer(longestSilence)
		select {
		case <-timer.C:
			attempt.outcome = "did not reply"
			return false
		case r := <-responses:
			if timer.Stop(); r.Type != reminder {
				return c.endAttempt(attempt, r, reply)
			}
			if departed[node/groupSize] { // In the lab, shutting down a group ends the calls to it.
				attempt.outcome = "did not reply before its group left"
				return false
			}
		}
	}
}

func serveCall(m message, replica int, method string) {
	growStack(0)
	defer exitOnPanic()
	var timer *time.Timer
	timer = time.AfterFunc(reminderInterval, func() {
		timer.Reset(reminderInterval)
		send(m.Src, fmt.Appendf(nil, `{"type":%q,"in_reply_to":%d,"gob":""}`, reminder, m.Body.MsgID))
	})
	<-started
	term := max(ledTerm, 0)
	reply := callWatchedHandler(findHandler(replica, method), m.Body.Gob)
	timer.Stop()
	sendToPeer(m.Src, m.Body.Type+"Reply", "in_reply_to", m.Body.MsgID, reply.pointer,
		readableStrings(reply.pointer)+fmt.Sprintf(`,"led_term":%d,"reply_line":%q`, max(term, ledTerm), reply.line))
}

func receiveFromNode(m message, line []byte) {
	head, _, _ := bytes.Cut(line, []byte(`"gob":"`))
	number := func(name string) int64 {
		value, _ := strconv.ParseInt(string(textAfter(head, `"`+name+`":`)), 10, 64)
		return value
	}
	if responses := openCalls[m.Body.InReplyTo]; responses != nil {
		select {
		case responses <- response{m.Body, int(number("led_term")), string(textAfter(head, `"reply_line":"`))}:
		default:
		}
	} else if kind := textAfter(head, `"service":"`); kind == nil {
		receiveFromPeer(m)
	} else if key := (requestKey{m.Src, m.Body.MsgID}); !handled[key] && time.Since(time.UnixMilli(number("sent_ms"))) <= longestRequestDelay {
		handled[key] = true
		go serveCall(m, int(number("replica")), string(kind)+"."+m.Body.Type)
	}
}
