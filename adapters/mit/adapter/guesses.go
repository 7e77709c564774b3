package adapter

// The adapter guesses which fields hold the variables of figure 2 in the Raft paper. It trusts a
// guess only after the guess has agreed with the lab's interface, and drops it at the first
// disagreement. Every scenario begins without faults, which gives the guesses time to be tested.

import (
	"reflect"
	"regexp"
	"strings"
)

const (
	unknown  = -1 << 40 // The number in a field that was not found.
	maxDepth = 3
)

var (
	termName      = regexp.MustCompile(`^(cur(r|rent)?)?term$`)
	voteName      = regexp.MustCompile(`^voted?(for|to)$`)
	commitName    = regexp.MustCompile(`^(last)?commit(t?ed)?(index|idx)$`)
	logName       = regexp.MustCompile(`log|entr`)
	entryTermName = regexp.MustCompile(`term`)

	termGuess, voteGuess, commitGuess, logGuess guess
)

// A guess is a path of field numbers that starts at the solution's Raft struct.
type guess struct {
	path               []int
	confirmed, refuted bool
}

func (g *guess) trusted() bool { return g.confirmed && !g.refuted }

func (g *guess) test(agrees bool) {
	g.confirmed = g.confirmed || agrees
	g.refuted = g.refuted || !agrees
}

func follow(v reflect.Value) reflect.Value {
	for v.Kind() == reflect.Pointer {
		v = v.Elem()
	}
	return v
}

func valueAt(path []int) reflect.Value {
	v := follow(reflect.ValueOf(raft))
	for _, i := range path {
		if v.Kind() != reflect.Struct {
			return reflect.Value{}
		}
		v = follow(v.Field(i))
	}
	return v
}

func toNumber(v reflect.Value) int {
	switch {
	case v.CanInt():
		return int(v.Int())
	case v.CanUint():
		return int(v.Uint())
	}
	return unknown
}

func (g *guess) number() int {
	if g.path == nil {
		return unknown
	}
	return toNumber(valueAt(g.path))
}

func plainName(field reflect.StructField) string {
	return strings.ToLower(strings.ReplaceAll(field.Name, "_", ""))
}

// findField returns the least deeply nested field with a matching name and value.
func findField(name *regexp.Regexp, fits func(reflect.Value) bool) guess {
	for queue := [][]int{nil}; len(queue) > 0; queue = queue[1:] {
		parent := valueAt(queue[0])
		for i := 0; parent.Kind() == reflect.Struct && i < parent.NumField(); i++ {
			path := append(append([]int(nil), queue[0]...), i)
			if name.MatchString(plainName(parent.Type().Field(i))) && fits(valueAt(path)) {
				return guess{path: path}
			}
			if len(path) < maxDepth {
				queue = append(queue, path)
			}
		}
	}
	return guess{}
}

var entryCommandField, entryTermField int

// isLog accepts a slice of structs that have a term and a command, and remembers those two fields.
func isLog(v reflect.Value) bool {
	if v.Kind() != reflect.Slice {
		return false
	}
	entry := v.Type().Elem()
	if entry.Kind() == reflect.Pointer {
		entry = entry.Elem()
	}
	entryCommandField, entryTermField = -1, -1
	for i := 0; entry.Kind() == reflect.Struct && i < entry.NumField(); i++ {
		if field := entry.Field(i); field.Type.Kind() == reflect.Interface {
			entryCommandField = i
		} else if entryTermName.MatchString(plainName(field)) {
			entryTermField = i
		}
	}
	return entryCommandField >= 0 && entryTermField >= 0
}

// An entry's command is 0 unless it came from Start.
type entry struct{ term, command int }

func logSlice() reflect.Value {
	if logGuess.path != nil {
		if v := valueAt(logGuess.path); v.IsValid() {
			return v
		}
	}
	return reflect.ValueOf([]entry(nil))
}

func readEntry(log reflect.Value, i int) (e entry) {
	if v := follow(log.Index(i)); v.IsValid() {
		e.term = toNumber(v.Field(entryTermField))
		if command := toNumber(v.Field(entryCommandField).Elem()); command >= firstCommand {
			e.command = command
		}
	}
	return e
}

func guessVariables() {
	isNumber := func(v reflect.Value) bool { return toNumber(v) != unknown }
	termGuess, voteGuess = findField(termName, isNumber), findField(voteName, isNumber)
	commitGuess, logGuess = findField(commitName, isNumber), findField(logName, isLog)
	beginWatching()
}

// compareWithState tests the guesses against a result of GetState. The term may have risen during
// the call, from its value `before`.
func compareWithState(before, term int, leads bool) {
	now := termGuess.number()
	if term > 0 {
		termGuess.test(before <= term && term <= now)
	}
	if leads && term == now && voteGuess.number() == me {
		voteGuess.test(true)
		votedTerm = term
	}
}

// compareWithApplied tests the guesses against a command from the apply channel. Snapshots may
// remove the entry at any time, and they may make commitIndex relative.
func compareWithApplied(index, command int) {
	if command < firstCommand {
		return
	}
	log := logSlice()
	i := log.Len() - 1
	for i >= 0 && readEntry(log, i).command != command {
		i--
	}
	if i >= 0 {
		term := readEntry(log, i).term
		logGuess.test(0 < term && term <= termGuess.number())
	}
	if currentPart != compaction {
		logGuess.refuted = logGuess.refuted || i < 0
		commitGuess.test(index-1 <= commitGuess.number() && commitGuess.number() <= log.Len())
	}
}
