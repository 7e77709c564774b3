package adapter

// These types replace the solution's locks. The adapter can delay a goroutine at each lock, and it
// can look at the solution's variables whenever no lock is held.

import "sync"

var locksHeld int

func lock(acquire func()) {
	delay()
	acquire()
	locksHeld++
}

func tryLock(attempt func() bool) bool {
	acquired := attempt()
	if acquired {
		locksHeld++
	}
	return acquired
}

func unlock(release func()) {
	locksHeld--
	observe()
	release()
	if random.Intn(4) == 0 {
		delay()
	}
}

type Mutex struct{ inner sync.Mutex }

func (m *Mutex) Lock()         { lock(m.inner.Lock) }
func (m *Mutex) TryLock() bool { return tryLock(m.inner.TryLock) }
func (m *Mutex) Unlock()       { unlock(m.inner.Unlock) }

type RWMutex struct{ inner sync.RWMutex }

func (m *RWMutex) Lock()                { lock(m.inner.Lock) }
func (m *RWMutex) TryLock() bool        { return tryLock(m.inner.TryLock) }
func (m *RWMutex) Unlock()              { unlock(m.inner.Unlock) }
func (m *RWMutex) RLock()               { lock(m.inner.RLock) }
func (m *RWMutex) TryRLock() bool       { return tryLock(m.inner.TryRLock) }
func (m *RWMutex) RUnlock()             { unlock(m.inner.RUnlock) }
func (m *RWMutex) RLocker() sync.Locker { return (*readLocker)(m) }

type readLocker RWMutex

func (r *readLocker) Lock()   { (*RWMutex)(r).RLock() }
func (r *readLocker) Unlock() { (*RWMutex)(r).RUnlock() }
