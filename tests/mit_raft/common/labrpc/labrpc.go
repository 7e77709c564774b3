// Package labrpc stands in for the lab's network. Orrery's builder replaces the body of Call.
package labrpc

type ClientEnd struct{}

func (e *ClientEnd) Call(method string, args interface{}, reply interface{}) bool {
	return false
}
