package main

// This file finds the solution's packages, its edition of the lab, and the parts that it has written.

import (
	"fmt"
	"go/ast"
	gobuild "go/build"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

// The adapter's packages exist only in the overlay.
const adapterFolder, mainFolder = "orrery_adapter", "orrery_main"

const makeParameters = 4

var (
	moduleLine = regexp.MustCompile(`(?m)^\s*module\s+"?([^\s"]+)`)
	// The lab's own files in the raft package declare one of these types.
	testerType = regexp.MustCompile(`(?m)^type (config|rfsrv|Test|TesterProxy) struct`)
	// The tester's check that CommandIndex is the next index.
	nextIndexCheck = regexp.MustCompile(`CommandIndex != [\w.\[\]]*lastApplied[\w\[\]]* ?\+ ?1`)
	positions      = token.NewFileSet()
)

type solution struct {
	root, module                string // The folder and the path of the Go module.
	raftFolder, persisterFolder string
	files                       []*sourceFile
	folders                     map[string]bool

	makeName                           string
	extraArguments                     []string
	conditionalInstall, rejectsRepeats bool
}

type sourceFile struct {
	path, text string
	syntax     *ast.File
	fromLab    bool // The file belongs to the lab's tester, network or persister.
}

func (s *solution) importPath(folder string) string {
	relative, err := filepath.Rel(s.root, folder)
	check(err)
	return path.Join(s.module, relative)
}

func (s *solution) adapterPath() string { return s.module + "/" + adapterFolder }

// findModule looks for go.mod. The editions before 2021 have none, and their packages lie side by side.
func (s *solution) findModule() {
	for folder := s.raftFolder; folder != filepath.Dir(folder); folder = filepath.Dir(folder) {
		if file := filepath.Join(folder, "go.mod"); exists(file) {
			if match := moduleLine.FindStringSubmatch(readFile(file)); match != nil {
				s.root, s.module = folder, match[1]
				return
			}
		}
	}
	s.root, s.module = filepath.Dir(s.raftFolder), "lab"
}

// resolve returns the folder of an imported package of the solution, or "" for any other package. It
// also understands "../labrpc" and "labrpc", which the older editions use.
func (s *solution) resolve(importer *sourceFile, spec *ast.ImportSpec) string {
	imported, _ := strconv.Unquote(spec.Path.Value)
	folder := filepath.Join(filepath.Dir(s.raftFolder), imported)
	switch {
	case imported == s.module || strings.HasPrefix(imported, s.module+"/"):
		folder = filepath.Join(s.root, strings.TrimPrefix(imported, s.module))
	case gobuild.IsLocalImport(imported):
		folder = filepath.Join(filepath.Dir(importer.path), imported)
	case exists(filepath.Join(gobuild.Default.GOROOT, "src", imported)):
		return ""
	case path.Base(path.Dir(imported)) == "src": // The lab's src folder lay somewhere below GOPATH.
		folder = filepath.Join(filepath.Dir(s.raftFolder), path.Base(imported))
	}
	if !exists(folder) {
		return ""
	}
	return folder
}

func (s *solution) readPackage(folder string) {
	if folder == "" || s.folders[folder] {
		return
	}
	s.folders[folder] = true
	wasi := gobuild.Default
	wasi.GOOS, wasi.GOARCH = "wasip1", "wasm"
	entries, err := os.ReadDir(folder)
	check(err)
	for _, entry := range entries {
		name := entry.Name()
		forWASI, _ := wasi.MatchFile(folder, name)
		forThisMachine, _ := gobuild.Default.MatchFile(folder, name)
		if (forWASI || forThisMachine) && path.Ext(name) == ".go" && !strings.HasSuffix(name, "_test.go") {
			s.readSource(filepath.Join(folder, name))
		}
	}
}

func (s *solution) readSource(file string) {
	f := &sourceFile{path: file, text: readFile(file)}
	var err error
	f.syntax, err = parser.ParseFile(positions, file, f.text, 0)
	check(err)
	if f.function("MakePersister") != nil {
		s.persisterFolder, f.fromLab = filepath.Dir(file), true
	}
	folder := filepath.Dir(strings.TrimPrefix(file, s.root)) + "/"
	for _, name := range []string{"/labrpc/", "/labgob/", "/tester1/"} {
		f.fromLab = f.fromLab || strings.Contains(folder, name)
	}
	f.fromLab = f.fromLab || testerType.MatchString(f.text) && strings.Contains(f.text, "applyErr")
	s.files = append(s.files, f)
	for _, spec := range f.syntax.Imports {
		s.readPackage(s.resolve(f, spec))
	}
}

func (f *sourceFile) functions() (all []*ast.FuncDecl) {
	for _, declaration := range f.syntax.Decls {
		if function, ok := declaration.(*ast.FuncDecl); ok && function.Body != nil {
			all = append(all, function)
		}
	}
	return all
}

func (f *sourceFile) function(name string) *ast.FuncDecl {
	for _, function := range f.functions() {
		if function.Name.Name == name {
			return function
		}
	}
	return nil
}

// calledName returns the name of the function or method that a node calls, or "".
func calledName(node ast.Node) string {
	if call, ok := node.(*ast.CallExpr); ok {
		switch callee := call.Fun.(type) {
		case *ast.Ident:
			return callee.Name
		case *ast.SelectorExpr:
			return callee.Sel.Name
		}
	}
	return ""
}

// contains returns whether a node of the lab's files, or of the learner's own files, matches.
func (s *solution) contains(fromLab bool, matches func(ast.Node) bool) (found bool) {
	for _, f := range s.files {
		ast.Inspect(f.syntax, func(node ast.Node) bool {
			found = found || f.fromLab == fromLab && node != nil && matches(node)
			return !found
		})
	}
	return found
}

// parameterTypes leaves out a variadic parameter, which needs no argument.
func parameterTypes(function *ast.FuncDecl) (all []ast.Expr) {
	for _, field := range function.Type.Params.List {
		_, isVariadic := field.Type.(*ast.Ellipsis)
		for i := 0; !isVariadic && (i == 0 || i < len(field.Names)); i++ {
			all = append(all, field.Type)
		}
	}
	return all
}

// findMake accepts a renamed Make, which still begins with the peers, a number, a persister and a channel.
func (s *solution) findMake() {
	for _, f := range s.files {
		for _, function := range f.functions() {
			parameters := parameterTypes(function)
			if filepath.Dir(f.path) != s.raftFolder || function.Recv != nil || !function.Name.IsExported() ||
				len(parameters) < makeParameters || s.makeName == "Make" {
				continue
			}
			if _, ok := parameters[makeParameters-1].(*ast.ChanType); ok {
				s.makeName = function.Name.Name
				s.extraArguments = s.findExtraArguments(len(parameters))
			}
		}
	}
}

// findExtraArguments copies the constants that the solution's tester passes for parameters beyond the
// lab's own. Any other argument becomes nil, which stands for the parameter's zero value.
func (s *solution) findExtraArguments(parameters int) []string {
	var call *ast.CallExpr
	s.contains(true, func(node ast.Node) bool {
		if calledName(node) == s.makeName && len(node.(*ast.CallExpr).Args) >= parameters {
			call = node.(*ast.CallExpr)
		}
		return call != nil
	})
	var arguments []string
	for i := makeParameters; i < parameters; i++ {
		argument := "nil"
		if call != nil {
			text := types.ExprString(call.Args[i])
			if result, err := types.Eval(positions, nil, token.NoPos, text); err == nil && result.Value != nil {
				argument = text
			}
		}
		arguments = append(arguments, argument)
	}
	return arguments
}

// findRestore returns the line at which the solution reads its saved state, or "".
func (s *solution) findRestore() (line string) {
	for _, name := range []string{"readPersist", "ReadRaftState"} {
		s.contains(false, func(node ast.Node) bool {
			if line == "" && calledName(node) == name {
				line = place(node)
			}
			return line != ""
		})
	}
	return line
}

func readSolution(folder string) *solution {
	s := &solution{raftFolder: folder, folders: map[string]bool{}}
	s.findModule()
	s.readPackage(folder)
	if s.findMake(); s.makeName == "" {
		check(fmt.Errorf("%s has no function Make(peers, me, persister, applyCh)", folder))
	}
	if s.persisterFolder == "" {
		check(fmt.Errorf("%s neither has nor imports the lab's MakePersister, so keep it in the lab's src folder", folder))
	}
	if !s.mentions("CommandValid") {
		check(fmt.Errorf("the ApplyMsg of %s has no field CommandValid, which the lab has had since 2018", folder))
	}
	hasTester := false
	for _, f := range s.files {
		if f.fromLab && filepath.Dir(f.path) == folder {
			hasTester = hasTester || testerType.MatchString(f.text)
			s.rejectsRepeats = s.rejectsRepeats || nextIndexCheck.MatchString(f.text)
		}
	}
	s.conditionalInstall = !hasTester ||
		s.contains(true, func(node ast.Node) bool { return calledName(node) == "CondInstallSnapshot" })
	return s
}

func (s *solution) hasMethod(name string, matches func(body *ast.BlockStmt) bool) bool {
	return s.contains(false, func(node ast.Node) bool {
		method, ok := node.(*ast.FuncDecl)
		return ok && method.Recv != nil && method.Body != nil && method.Name.Name == name &&
			method.Type.Params.NumFields() == 2 && matches(method.Body)
	})
}

func isEmpty(body *ast.BlockStmt) bool { return len(body.List) == 0 }

func (s *solution) partsInEdition() byte {
	if s.mentions("SnapshotValid") && s.hasMethod("Snapshot", func(*ast.BlockStmt) bool { return true }) {
		return 4
	}
	return 3
}

func (s *solution) mentions(name string) bool {
	matches := func(node ast.Node) bool {
		identifier, ok := node.(*ast.Ident)
		return ok && identifier.Name == name
	}
	return s.contains(false, matches) || s.contains(true, matches)
}

func fillsApplyMsg(node ast.Node) bool {
	switch node := node.(type) {
	case *ast.SelectorExpr:
		return node.Sel.Name == "CommandValid"
	case *ast.CompositeLit:
		name, _ := node.Type.(*ast.Ident)
		if qualified, ok := node.Type.(*ast.SelectorExpr); ok {
			name = qualified.Sel
		}
		return len(node.Elts) > 0 && name != nil && name.Name == "ApplyMsg"
	case *ast.KeyValueExpr:
		key, ok := node.Key.(*ast.Ident)
		return ok && key.Name == "CommandValid"
	}
	return false
}

// partsWritten counts the parts before the first one that is still as empty as the lab's skeleton.
func (s *solution) partsWritten() byte {
	switch {
	case s.hasMethod("RequestVote", isEmpty):
		return 0
	case !s.contains(false, fillsApplyMsg):
		return 1
	case !s.contains(false, func(node ast.Node) bool { return strings.HasPrefix(calledName(node), "Save") }):
		return 2
	case s.hasMethod("Snapshot", isEmpty):
		return 3
	}
	return 4
}
