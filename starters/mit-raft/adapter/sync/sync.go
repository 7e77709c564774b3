// Package sync replaces the standard package in the solution. The adapter can delay a goroutine at
// each lock, and it can look at the solution's variables whenever no lock is held.
package sync

import (
	"sync"

	"orrery/mitraft/adapter"
)

type (
	Cond      = sync.Cond
	Locker    = sync.Locker
	Map       = sync.Map
	Once      = sync.Once
	Pool      = sync.Pool
	WaitGroup = sync.WaitGroup
)

func NewCond(l Locker) *Cond { return sync.NewCond(l) }

type Mutex struct{ inner sync.Mutex }

func (m *Mutex) Lock()         { adapter.Lock(m.inner.Lock) }
func (m *Mutex) TryLock() bool { return adapter.TryLock(m.inner.TryLock) }
func (m *Mutex) Unlock()       { adapter.Unlock(m.inner.Unlock) }

type RWMutex struct{ inner sync.RWMutex }

func (m *RWMutex) Lock()           { adapter.Lock(m.inner.Lock) }
func (m *RWMutex) TryLock() bool   { return adapter.TryLock(m.inner.TryLock) }
func (m *RWMutex) Unlock()         { adapter.Unlock(m.inner.Unlock) }
func (m *RWMutex) RLock()          { adapter.Lock(m.inner.RLock) }
func (m *RWMutex) TryRLock() bool  { return adapter.TryLock(m.inner.TryRLock) }
func (m *RWMutex) RUnlock()        { adapter.Unlock(m.inner.RUnlock) }
func (m *RWMutex) RLocker() Locker { return (*readLocker)(m) }

type readLocker RWMutex

func (r *readLocker) Lock()   { (*RWMutex)(r).RLock() }
func (r *readLocker) Unlock() { (*RWMutex)(r).RUnlock() }
