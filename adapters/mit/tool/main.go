// The builder compiles a solution of a lab of MIT 6.5840 together with the adapter, and
// writes the program to stdout. It never writes to the solution's folders: every change exists
// only in an overlay for `go build`, and every line keeps its number.
//
// Usage: builder ADAPTER_FOLDER RAFT_FOLDER WORK_FOLDER
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

const mainTemplate = `//go:build go1.21

package main

import (
	adapter %q
	raft %q
	persister %q
)

func main() {
	adapter.Run(adapter.Lab{Make: raft.%s, Extra: []any{%s}, Module: %q, Restore: %q,
		NewPersister: func() interface{} { return persister.MakePersister() },
		FillsApplyMsg: %t, ConditionalInstall: %t, RejectsRepeats: %t})
}
`

// A build is one attempt to compile a solution.
type build struct {
	*solution
	work    string
	overlay map[string]string
}

func check(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func readFile(path string) string {
	text, err := os.ReadFile(path)
	check(err)
	return string(text)
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

func (b *build) replace(path, text string) {
	b.overlay[path] = filepath.Join(b.work, fmt.Sprintf("%d-%s", len(b.overlay), filepath.Base(path)))
	check(os.WriteFile(b.overlay[path], []byte(text), 0o600))
}

// addAdapter makes the adapter a package of the solution's module. A build constraint gives its files
// a newer language version, because the solution's go.mod must keep its own.
func (b *build) addAdapter(folder string) {
	files, err := filepath.Glob(filepath.Join(folder, "*.go"))
	check(err)
	for _, file := range files {
		if name := filepath.Base(file); b.service != nil || !strings.HasPrefix(name, "kv_") {
			b.replace(filepath.Join(b.root, adapterFolder, name), "//go:build go1.21\n\n"+readFile(file))
		}
	}
	if b.service != nil {
		b.replace(filepath.Join(b.root, mainFolder, "main.go"), b.serviceMain())
		return
	}
	b.replace(filepath.Join(b.root, mainFolder, "main.go"), fmt.Sprintf(mainTemplate, b.adapterPath(),
		b.importPath(b.raftFolder), b.importPath(b.persisterFolder), b.makeName, strings.Join(b.extraArguments, ", "),
		b.module+"/", b.findRestore(), contains(b.ownFiles, fillsApplyMsg), b.conditionalInstall, b.rejectsRepeats))
}

// moduleFlags lets Go complete go.mod and go.sum in copies of them.
func (b *build) moduleFlags() []string {
	if exists(filepath.Join(b.root, "vendor", "modules.txt")) {
		return nil
	}
	goMod, goSum := filepath.Join(b.root, "go.mod"), filepath.Join(b.root, "go.sum")
	text := "module " + b.module + "\n\ngo 1.21\n" // Without a go.mod, Go also uses this language version.
	if exists(goMod) {
		text = readFile(goMod)
	} else {
		b.replace(goMod, text)
	}
	check(os.WriteFile(filepath.Join(b.work, "go.mod"), []byte(text), 0o600))
	if exists(goSum) {
		check(os.WriteFile(filepath.Join(b.work, "go.sum"), []byte(readFile(goSum)), 0o600))
	}
	return []string{"-mod=mod", "-modfile", filepath.Join(b.work, "go.mod")}
}

// A target is one way to compile a solution.
type target struct {
	native       bool // The result is an executable for this machine instead of a WASI module.
	tags         string
	instrumented bool
}

// The first target that builds is used. The last one is closest to the course's own build, so its
// errors are certainly the solution's.
var targets = []target{
	{instrumented: true},
	// With this tag, libraries such as older versions of logrus avoid system calls that WASI lacks.
	{instrumented: true, tags: "appengine"},
	{instrumented: true, native: true},
	{},
	{native: true},
}

func (t target) environment() []string {
	if t.native {
		return []string{"GOOS=", "GOARCH="}
	}
	return []string{"GOOS=wasip1", "GOARCH=wasm", "CGO_ENABLED=0"}
}

// commands returns the Go commands that write the program to a file, unless one of them fails.
func (t target) commands(program string) [][]string {
	const source = "./" + mainFolder
	if !t.native {
		// `go run` caches the module, which `go build` would link again. Go's own stack traces need no symbols.
		return [][]string{{"run", "-trimpath", "-ldflags=-s", "-exec", "cp", source, program}}
	}
	// With -trimpath, Go must compile its standard library again. Most solutions that get here have
	// an error, which the first command finds without that delay.
	return [][]string{{"build", "-o", program, source}, {"build", "-trimpath", "-o", program, source}}
}

// compile returns the program, or an error with the compiler's own words.
func compile(s *solution, adapter, work string, t target) ([]byte, error) {
	b := &build{s, work, map[string]string{}}
	b.addAdapter(adapter)
	for _, f := range s.files {
		if text, changed := f.rewrite(s, t.instrumented); isTestFile(f.path) { // `go build` would skip this name.
			b.replace(strings.TrimSuffix(f.path, ".go")+"_orrery.go", "//line "+filepath.Base(f.path)+":1\n"+text)
		} else if changed {
			b.replace(f.path, text)
		}
	}
	overlay, program := filepath.Join(work, "overlay.json"), filepath.Join(work, "program")
	flags := append([]string{"-buildvcs=false", "-tags", t.tags, "-overlay", overlay}, b.moduleFlags()...)
	text, err := json.Marshal(map[string]any{"Replace": b.overlay})
	check(err)
	check(os.WriteFile(overlay, text, 0o600))
	for _, words := range t.commands(program) {
		command := exec.Command("go", append(append([]string{words[0]}, flags...), words[1:]...)...)
		command.Dir = s.root
		command.Env = append(append(command.Environ(), "GO111MODULE=on", "GOWORK=off", "GOFLAGS="), t.environment()...)
		if output, err := command.CombinedOutput(); err != nil {
			return nil, errors.New(b.restorePaths(strings.TrimSpace(string(output))))
		}
	}
	return os.ReadFile(program)
}

func (b *build) restorePaths(text string) string {
	for path, copied := range b.overlay {
		own, _ := filepath.Rel(b.root, path)
		relative, _ := filepath.Rel(b.root, copied)
		text = strings.ReplaceAll(strings.ReplaceAll(text, relative, own), copied, own)
	}
	return text
}

func main() {
	if len(os.Args) != 4 {
		check(errors.New("usage: builder ADAPTER_FOLDER RAFT_FOLDER WORK_FOLDER"))
	}
	adapter, work := os.Args[1], os.Args[3]
	s := readSolution(os.Args[2])
	var program []byte
	var err error
	for _, t := range targets {
		if program, err = compile(s, adapter, work, t); err != nil {
			continue
		}
		if t.native {
			fmt.Fprintln(os.Stderr, "Your solution does not build for WebAssembly, so Orrery simulates it as a native program.")
		}
		if !t.instrumented {
			fmt.Fprintln(os.Stderr, "Orrery could not instrument your solution, so it will find fewer races and give no warnings.")
		}
		s.warnAboutGlobals()
		_, err = os.Stdout.Write(program)
		break
	}
	if err != nil && strings.Contains(err.Error(), mainFolder+"/") {
		fmt.Fprintln(os.Stderr, "Orrery calls your solution as the lab's tester does, but a name or a signature differs from the lab's:")
	}
	check(err)
}
