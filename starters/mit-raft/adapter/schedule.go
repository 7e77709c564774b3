package adapter

// A step of the simulator takes no time, so races would never occur by themselves. The builder
// inserts calls of these functions, which delay goroutines as a busy machine does. The seed decides
// each delay, so a race repeats.

import (
	"runtime"
	"strings"
	"time"
)

const (
	spinsPerCheck = 1000
	spinPause     = 10 * time.Millisecond
)

var (
	locksHeld int
	spins     int
	spunAt    time.Time
)

func sleepUpTo(limit time.Duration) { time.Sleep(time.Duration(random.Int63n(int64(limit)))) }

// delay sometimes lets time pass, because yielding alone would not let any message arrive.
func delay() {
	switch percent := random.Intn(100); {
	case calm:
	case percent < 1:
		sleepUpTo(40 * time.Millisecond)
	case percent < 5:
		sleepUpTo(3 * time.Millisecond)
	case percent < 30:
		runtime.Gosched()
	}
}

// BeginGoroutine runs first in each new goroutine.
func BeginGoroutine() {
	if random.Intn(4) == 0 && !calm {
		sleepUpTo(20 * time.Millisecond)
	}
}

// Lock acquires one of the solution's locks.
func Lock(acquire func()) {
	delay()
	acquire()
	locksHeld++
}

// TryLock attempts to acquire one of the solution's locks.
func TryLock(attempt func() bool) bool {
	acquired := attempt()
	if acquired {
		locksHeld++
	}
	return acquired
}

// Unlock releases one of the solution's locks.
func Unlock(release func()) {
	locksHeld--
	observe()
	release()
	if random.Intn(4) == 0 {
		delay()
	}
}

// Spin runs in each iteration of a loop that may poll without sleeping. Such a loop works only where
// goroutines are preempted.
func Spin() {
	if spins++; spins%spinsPerCheck != 0 {
		return
	}
	if now := time.Now(); now.Equal(spunAt) {
		time.Sleep(spinPause)
	}
	spunAt = time.Now()
}

// Seed replaces the argument of rand.Seed. The lab's servers share one generator, so a constant
// seed does not give them equal timeouts there.
func Seed(int64) int64 { return random.Int63() }

// Address replaces the address of a listener, such as a profiler's. Under WASI, Go has a network that
// never leaves the process, but it cannot resolve names.
func Address(address string) string { return strings.Replace(address, "localhost:", "127.0.0.1:", 1) }

// Getenv replaces the result of os.Getenv with the variable's value at the time of the build. The
// simulator hides the environment, but many solutions turn on their logging with it.
func Getenv(_, value string) string { return value }
