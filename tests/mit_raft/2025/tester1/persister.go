package tester

import (
	"os"
	"os/signal"
)

// The lab's tester also waits for signals, which Go does in a busy loop under WASI.
func init() {
	signal.Notify(make(chan os.Signal, 1), os.Interrupt)
}

type Persister struct{ state, snapshot []byte }

func MakePersister() *Persister { return &Persister{} }

func (p *Persister) Save(state, snapshot []byte) { p.state, p.snapshot = state, snapshot }
func (p *Persister) ReadRaftState() []byte       { return p.state }
func (p *Persister) ReadSnapshot() []byte        { return p.snapshot }
