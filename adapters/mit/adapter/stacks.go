package adapter

// The adapter's own frames would only distract from the solution's, so stack traces leave them out.

import (
	"fmt"
	"os"
	"path"
	"runtime"
	"sort"
	"strings"
)

type frame struct{ function, place string }

type goroutine struct {
	waitsFor string
	frames   []frame // The frames in the solution's files, innermost first.
}

func isSolutionFile(file string) bool {
	return strings.HasPrefix(file, lab.Module) && !strings.Contains(file, "/orrery_")
}

// A site is a line of the solution, with the calls that led to it.
type site struct {
	line    string
	callers [2]uintptr
}

// newSite must be called by a function that the line calls.
func newSite(line string) site {
	const framesUpToLine = 4
	s := site{line: line}
	runtime.Callers(framesUpToLine, s.callers[:])
	return s
}

// describeCallers matters if the line is in a helper, because only one of its callers may be wrong.
func (s site) describeCallers() string {
	var places []string
	for _, address := range s.callers {
		if f, _ := runtime.CallersFrames([]uintptr{address}).Next(); isSolutionFile(f.File) {
			places = append(places, fmt.Sprintf("%s:%d", path.Base(f.File), f.Line))
		}
	}
	return strings.Join(places, ", which was called from ")
}

// readStacks returns the current goroutine, or all of them.
func readStacks(all bool) (goroutines []goroutine) {
	buffer := make([]byte, 4<<20)
	for _, stack := range strings.Split(string(buffer[:runtime.Stack(buffer, all)]), "\n\n") {
		// The heading is "goroutine 7 [chan send]:". Each frame has a line for its function and one for its file.
		lines := strings.Split(stack, "\n")
		var g goroutine
		_, g.waitsFor, _ = strings.Cut(strings.TrimSuffix(lines[0], "]:"), "[")
		for i := 2; i < len(lines) && !strings.HasPrefix(lines[i-1], "created by"); i += 2 {
			if place := strings.TrimSpace(lines[i]); isSolutionFile(place) {
				g.frames = append(g.frames, frame{lines[i-1], place})
			}
		}
		goroutines = append(goroutines, g)
	}
	return goroutines
}

// waitingGoroutines describes the innermost line of the solution in each goroutine's stack, apart from
// lines in the `skipped` folders.
func waitingGoroutines(skipped ...string) (places []string) {
	seen := map[string]bool{}
	for _, g := range readStacks(true) {
		for _, folder := range skipped {
			for len(g.frames) > 0 && strings.Contains(g.frames[0].place, folder) {
				g.frames, g.waitsFor = g.frames[1:], "RPC"
			}
		}
		if len(g.frames) == 0 {
			continue
		}
		file, _, _ := strings.Cut(g.frames[0].place, " +0x")
		if place := fmt.Sprintf("  %s (%s)", path.Base(file), g.waitsFor); !seen[place] {
			seen[place] = true
			places = append(places, place)
		}
	}
	sort.Strings(places)
	return places
}

// RefuseOnPanic is deferred in the solution's init functions. No Raft exists yet, so a panic there
// concerns the environment, which is not the same as in the lab.
func RefuseOnPanic(place string) {
	if cause := recover(); cause != nil {
		refuse("The init function at %s panicked (%v).", place, cause)
	}
}

// exitOnPanic must be deferred around a call of the solution. It ends the process as Go does.
func exitOnPanic() {
	cause := recover()
	if cause == nil {
		return
	}
	fmt.Fprintf(os.Stderr, "panic: %v\n\n", cause)
	for _, f := range readStacks(false)[0].frames {
		fmt.Fprintf(os.Stderr, "%s\n\t%s\n", f.function, f.place)
	}
	os.Exit(2)
}
