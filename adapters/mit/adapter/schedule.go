package adapter

// A step of the simulator takes no time, so races would never occur by themselves. The builder
// inserts calls of these functions, which delay goroutines as a busy machine does. The seed decides
// each delay, so a race repeats.

import (
	"math/rand"
	"runtime"
	"strings"
	"time"
)

const spinsPerCheck = 1000

var (
	undelayed bool // Orrery repeats a failed test in this mode, to see whether the failure needs the delays.
	spinPause = 10 * time.Millisecond

	spins  int
	spunAt time.Time
)

func sleepUpTo(limit time.Duration) { time.Sleep(time.Duration(random.Int63n(int64(limit)))) }

// delay sometimes lets time pass, because yielding alone would not let any message arrive.
func delay() {
	switch percent := random.Intn(100); {
	case calm || undelayed:
	case percent < 1:
		sleepUpTo(40 * time.Millisecond)
	case percent < 5:
		sleepUpTo(3 * time.Millisecond)
	case percent < 30:
		runtime.Gosched()
	}
}

// growStack gives a new goroutine its final stack while it has few frames. Go would otherwise double
// the stack several times, and adjust every frame each time.
//
//go:noinline
func growStack(at int) byte {
	var room [4 << 10]byte
	return room[at]
}

// BeginGoroutine runs first in each new goroutine.
func BeginGoroutine() {
	if random.Intn(4) == 0 && !calm && !undelayed {
		sleepUpTo(20 * time.Millisecond)
	}
}

// Spin runs in each iteration of a loop that may poll without sleeping. Such a loop works only where
// goroutines are preempted.
func Spin(line string) {
	if trial != nil {
		trial.iterations[line]++
	}
	if spins++; spins%spinsPerCheck != 0 {
		return
	}
	if now := time.Now(); now.Equal(spunAt) {
		if trial != nil {
			trial.spun = true
		}
		time.Sleep(spinPause)
	}
	spunAt = time.Now()
}

// Seed replaces the argument of rand.Seed. The lab's servers share one generator, so a constant
// seed does not give them equal timeouts there.
func Seed(int64) int64 { return random.Int63() }

// Source replaces the generator of math/rand/v2, which cannot be seeded and which maps also draw from.
type Source struct{}

func (Source) Uint64() uint64 { return rand.Uint64() }

type integer interface {
	~int | ~int8 | ~int16 | ~int32 | ~int64 | ~uint | ~uint8 | ~uint16 | ~uint32 | ~uint64 | ~uintptr
}

// N replaces the function N of math/rand/v2, which has no method as its counterpart.
func N[Int integer](below func(uint64) uint64, n Int) Int {
	if n <= 0 {
		panic("invalid argument to N")
	}
	return Int(below(uint64(n)))
}

// Address replaces the address of a listener, such as a profiler's. Under WASI, Go has a network that
// never leaves the process, but it cannot resolve names.
func Address(address string) string { return strings.Replace(address, "localhost:", "127.0.0.1:", 1) }

// Getenv replaces the result of os.Getenv with the variable's value at the time of the build. The
// simulator hides the environment, but many solutions turn on their logging with it.
func Getenv(value, _ string) string { return value }
