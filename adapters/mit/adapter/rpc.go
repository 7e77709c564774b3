package adapter

// An RPC becomes two messages that are named after its method. The arguments and the reply travel
// as gobs, as they do in the lab. The other fields of a message are only for the reader.

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"time"
)

type requestKey struct {
	src string
	id  int
}

var (
	// A reply to an earlier incarnation must not match a new call.
	lastID  = (1 + random.Intn(1<<20)) * 1_000_000
	pending = map[int]chan []byte{}
	handled = map[requestKey]bool{}
)

func newID() int {
	lastID++
	return lastID
}

// The JSON decoder ignores case, so these names would be mistaken for fields of a body.
var reservedNames = map[string]bool{"type": true, "msg_id": true, "in_reply_to": true, "node_id": true,
	"node_ids": true, "values": true, "part": true, "command": true, "gob": true}

func isReadable(field reflect.StructField) bool {
	return field.IsExported() && !reservedNames[strings.ToLower(field.Name)]
}

// appendReadableFields appends the numbers and booleans of a struct, and the lengths of its slices.
func appendReadableFields(text []byte, v reflect.Value) []byte {
	for i := 0; v.Kind() == reflect.Struct && i < v.NumField(); i++ {
		field, value := v.Type().Field(i), v.Field(i)
		switch {
		case !isReadable(field):
		case value.CanInt():
			text = fmt.Appendf(text, `,"%s":%d`, field.Name, value.Int())
		case value.CanUint():
			text = fmt.Appendf(text, `,"%s":%d`, field.Name, value.Uint())
		case value.Kind() == reflect.Bool:
			text = fmt.Appendf(text, `,"%s":%t`, field.Name, value.Bool())
		case value.Kind() == reflect.Slice:
			text = fmt.Appendf(text, `,"len(%s)":%d`, field.Name, value.Len())
		}
	}
	return text
}

// sendToPeer also sends `fields`, in which each JSON field follows a comma.
func sendToPeer(dest, kind, idName string, id int, value any, fields string) {
	text := fmt.Appendf(nil, `{"type":%q,%q:%d%s`, kind, idName, id, fields)
	text = appendReadableFields(text, follow(reflect.ValueOf(value)))
	send(dest, fmt.Appendf(text, `,"gob":"%s"}`, base64.StdEncoding.EncodeToString(toGob(value))))
}

// textAfter returns the text between a prefix and the next quote or comma.
func textAfter(line []byte, prefix string) []byte {
	_, rest, _ := bytes.Cut(line, []byte(prefix))
	if end := bytes.IndexAny(rest, `",`); end >= 0 {
		return rest[:end]
	}
	return nil
}

// readPeerMessage reverses sendToPeer, in a fraction of the time that encoding/json would need. It
// returns false for a message from anyone but a server.
func readPeerMessage(line []byte) (m message, ok bool) {
	if m.Src = string(textAfter(line, `"src":"`)); serverNumber(m.Src) < 0 {
		return message{}, false
	}
	head, encoded, _ := bytes.Cut(line, []byte(`"gob":"`))
	m.Body.Type = string(textAfter(head, `"type":"`))
	if id := textAfter(head, `"msg_id":`); id != nil {
		m.Body.MsgID, _ = strconv.Atoi(string(id))
	} else {
		m.Body.InReplyTo, _ = strconv.Atoi(string(textAfter(head, `"in_reply_to":`)))
	}
	encoded, _, _ = bytes.Cut(encoded, []byte(`"`))
	var err error
	m.Body.Gob, err = base64.StdEncoding.DecodeString(string(encoded))
	return m, err == nil
}

// The lab's network takes between 0 and 7 s to give up on a call.
func drawTimeout() time.Duration {
	if random.Intn(3) == 0 && !calm {
		return time.Duration(200+random.Intn(300)) * time.Millisecond
	}
	return 2 * time.Second
}

// Call replaces the body of labrpc's ClientEnd.Call.
func Call(peer int, method string, args, reply any) bool {
	growStack(0)
	delay()
	name := method[strings.LastIndex(method, ".")+1:]
	if trial != nil {
		return trial.call(peer, name, args, reply)
	}
	if staging {
		return callInCluster(peer, name, args, reply)
	}
	noteActivity(name)
	id, replies := newID(), make(chan []byte, 1)
	if peer == me { // The simulator's nodes have no link to themselves.
		fromGob(toGob(handle(me, name, toGob(args))), reply)
		return true
	}
	pending[id] = replies
	defer delete(pending, id)
	sendToPeer(names[peer], name, "msg_id", id, args, "")
	timer := time.NewTimer(drawTimeout())
	defer timer.Stop()
	select {
	case data := <-replies:
		fromGob(data, reply)
		return true
	case <-timer.C:
		return false
	}
}

// receiveFromPeer drops duplicates, because the lab's network makes none.
func receiveFromPeer(m message) {
	key := requestKey{m.Src, m.Body.MsgID}
	if configured {
		lastHeard = time.Now()
	}
	if replies := pending[m.Body.InReplyTo]; replies != nil {
		delete(pending, m.Body.InReplyTo)
		replies <- m.Body.Gob
	} else if m.Body.InReplyTo == 0 && !handled[key] {
		handled[key] = true
		go func() {
			growStack(0)
			reply := handle(serverNumber(m.Src), m.Body.Type, m.Body.Gob)
			sendToPeer(m.Src, m.Body.Type+"Reply", "in_reply_to", m.Body.MsgID, reply, "")
		}()
	}
}

var handlers = map[string]reflect.Value{}

// handle runs the solution's RPC handler and returns a pointer to its reply.
func handle(from int, name string, data []byte) (reply any) {
	defer exitOnPanic()
	<-started
	if _, known := handlers[name]; !known {
		handlers[name] = reflect.ValueOf(raft).MethodByName(name)
	}
	handler := handlers[name]
	if !handler.IsValid() {
		panic(fmt.Sprintf("%s called Raft.%s, but there is no such RPC handler", names[from], name))
	}
	checkSignature("Raft."+name, handler.Type())
	watchHandler(from, name, func() { reply = callHandler(handler, data) })
	noteActivity(name + "Reply")
	return reply
}

func checkSignature(method string, handler reflect.Type) {
	if handler.NumIn() != 2 {
		panic(fmt.Sprintf("the method %s is no RPC handler, because it must take exactly the arguments and the reply", method))
	} else if handler.In(1).Kind() != reflect.Pointer {
		panic(fmt.Sprintf("the method %s is no RPC handler, because its reply (%v) is not a pointer", method, handler.In(1)))
	}
}

// decodeCall returns the two arguments for a handler.
func decodeCall(handler reflect.Value, data []byte) (args, reply reflect.Value) {
	args, reply = reflect.New(handler.Type().In(0)), reflect.New(handler.Type().In(1).Elem())
	fromGob(data, args.Interface())
	return args.Elem(), reply
}

func callHandler(handler reflect.Value, data []byte) any {
	args, reply := decodeCall(handler, data)
	handler.Call([]reflect.Value{args, reply})
	return reply.Interface()
}
