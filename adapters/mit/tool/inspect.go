package main

// This file finds the solution's packages, and the rules of its edition's tester.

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
	labFolder  = regexp.MustCompile(`/(labrpc|labgob|tester1|kvtest1|porcupine|linearizability|models1?)/`)
	// The tester's check that CommandIndex is the next index.
	nextIndexCheck = regexp.MustCompile(`CommandIndex != [\w.\[\]]*lastApplied[\w\[\]]* ?\+ ?1`)
	raftMethod     = regexp.MustCompile(`(?m)^func \(\w* ?\*?Raft\)`)
	plainMake      = regexp.MustCompile(`^\[\][^,]+,int,\*[\w.]*Persister,chan[^,]+(,(u?int\d*|string|bool))*$`)
	positions      = token.NewFileSet()
)

type solution struct {
	root, module                string // The folder and the path of the Go module.
	raftFolder, persisterFolder string
	files                       []*sourceFile // Everything that is compiled.
	// The files outside the lab's own packages. The tester's are those that call Make.
	ownFiles, testerFiles []*sourceFile
	folders               map[string]bool

	makeFunction                       *ast.FuncDecl
	makeName                           string
	extraArguments                     []string
	conditionalInstall, rejectsRepeats bool

	service *service // Nil in the Raft lab.
}

type sourceFile struct {
	path, text string
	syntax     *ast.File
	fromLab    bool // The file belongs to one of the lab's own packages, such as labrpc.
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

func isTestFile(name string) bool { return strings.HasSuffix(name, "_test.go") }

// listSources returns either the test files of a folder or its other Go files.
func listSources(folder string, tests bool) (files []string) {
	wasi := gobuild.Default
	wasi.GOOS, wasi.GOARCH = "wasip1", "wasm"
	entries, err := os.ReadDir(folder)
	check(err)
	for _, entry := range entries {
		name := entry.Name()
		forWASI, _ := wasi.MatchFile(folder, name)
		forThisMachine, _ := gobuild.Default.MatchFile(folder, name)
		if (forWASI || forThisMachine) && path.Ext(name) == ".go" && isTestFile(name) == tests {
			files = append(files, filepath.Join(folder, name))
		}
	}
	return files
}

func parseSource(file string) (f *sourceFile, err error) {
	f = &sourceFile{path: file, text: readFile(file)}
	f.syntax, err = parser.ParseFile(positions, file, f.text, 0)
	return f, err
}

func (s *solution) readPackage(folder string) {
	if folder == "" || s.folders[folder] {
		return
	}
	s.folders[folder] = true
	for _, file := range listSources(folder, false) {
		f, err := parseSource(file)
		check(err)
		s.addSource(f)
	}
}

func (s *solution) addSource(f *sourceFile) {
	if f.function("MakePersister") != nil {
		s.persisterFolder = filepath.Dir(f.path)
	}
	f.fromLab = labFolder.MatchString(strings.TrimPrefix(f.path, s.root))
	s.files = append(s.files, f)
	for _, spec := range f.syntax.Imports {
		s.readPackage(s.resolve(f, spec))
	}
}

// needs returns whether the raft package uses a name or a method of Raft that this test file declares.
func (s *solution) needs(test *sourceFile) bool {
	for _, f := range s.files {
		for _, name := range f.syntax.Unresolved {
			if filepath.Dir(f.path) == s.raftFolder && test.syntax.Scope.Lookup(name.Name) != nil {
				return true
			}
		}
	}
	for _, method := range test.functions() {
		if receiverType(method) == "Raft" && mentions(s.files, method.Name.Name) {
			return true
		}
	}
	return false
}

// readTestFiles compiles the raft package's test files only if the package needs one of them, because
// they may import anything. It returns those that it leaves out.
func (s *solution) readTestFiles() (tests []*sourceFile) {
	needed := false
	for _, file := range listSources(s.raftFolder, true) {
		if f, err := parseSource(file); err == nil && !strings.HasSuffix(f.syntax.Name.Name, "_test") {
			tests, needed = append(tests, f), needed || s.needs(f)
		}
	}
	if !needed {
		return tests
	}
	for _, f := range tests {
		s.addSource(f)
	}
	return nil
}

// receiverType returns the name of a method's type, or "" for a function.
func receiverType(function *ast.FuncDecl) string {
	if function.Recv.NumFields() == 0 {
		return ""
	}
	return strings.TrimPrefix(types.ExprString(function.Recv.List[0].Type), "*")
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
		return lastName(call.Fun)
	}
	return ""
}

func contains(files []*sourceFile, matches func(ast.Node) bool) (found bool) {
	for _, f := range files {
		ast.Inspect(f.syntax, func(node ast.Node) bool {
			found = found || node != nil && matches(node)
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
				s.makeFunction, s.makeName = function, function.Name.Name
			}
		}
	}
}

// findRaftOfService returns the file with Raft's Make, and its number of parameters beyond the lab's.
// The staged schedules pass zero values for those, so it returns nil unless they have plain types.
func (s *solution) findRaftOfService() (file *sourceFile, extra int) {
	for _, f := range s.files {
		if function := f.function("Make"); function != nil && function.Recv == nil {
			var signature []string
			for _, parameter := range parameterTypes(function) {
				signature = append(signature, types.ExprString(parameter))
			}
			if plainMake.MatchString(strings.Join(signature, ",")) {
				return f, len(signature) - makeParameters
			}
		}
	}
	return nil, 0
}

// findExtraArguments copies the constants that the solution's tester passes for parameters beyond the
// lab's own. Any other argument becomes nil, which stands for the parameter's zero value.
func (s *solution) findExtraArguments(parameters int) []string {
	var call *ast.CallExpr
	contains(s.testerFiles, func(node ast.Node) bool {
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
		contains(s.ownFiles, func(node ast.Node) bool {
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
	if !exists(filepath.Join(folder, "raft.go")) {
		s.readService()
		return s
	}
	tests := s.readTestFiles()
	if s.findMake(); s.makeName == "" {
		check(fmt.Errorf("%s has no function Make(peers, me, persister, applyCh)", folder))
	}
	if s.persisterFolder == "" {
		check(fmt.Errorf("%s neither has nor imports the lab's MakePersister, so keep it in the lab's src folder", folder))
	}
	if !mentions(s.files, "CommandValid") {
		check(fmt.Errorf("the ApplyMsg of %s has no field CommandValid, which the lab has had since 2018", folder))
	}
	s.findTester(tests)
	s.extraArguments = s.findExtraArguments(len(parameterTypes(s.makeFunction)))
	return s
}

// belongsToTester recognizes a file that creates a Raft, or that checks the order of its ApplyMsgs.
// A solution may check that order too, but in a file that fills in the messages or has Raft's methods.
func (s *solution) belongsToTester(f *sourceFile) bool {
	file := []*sourceFile{f}
	if f.function(s.makeName) == s.makeFunction {
		return false
	}
	return calls(file, s.makeName) ||
		nextIndexCheck.MatchString(f.text) && !contains(file, fillsApplyMsg) && !raftMethod.MatchString(f.text)
}

// findTester reads the rules of the tester, which never runs under Orrery.
func (s *solution) findTester(tests []*sourceFile) {
	for _, f := range append(tests, s.files...) {
		switch {
		case f.fromLab:
		case filepath.Dir(f.path) == s.raftFolder && s.belongsToTester(f):
			s.testerFiles = append(s.testerFiles, f)
			s.rejectsRepeats = s.rejectsRepeats || nextIndexCheck.MatchString(f.text)
		case !isTestFile(f.path):
			s.ownFiles = append(s.ownFiles, f)
		}
	}
	s.conditionalInstall = len(s.testerFiles) == 0 || calls(s.testerFiles, "CondInstallSnapshot")
}

func calls(files []*sourceFile, name string) bool {
	return contains(files, func(node ast.Node) bool { return calledName(node) == name })
}

func mentions(files []*sourceFile, name string) bool {
	return contains(files, func(node ast.Node) bool {
		identifier, ok := node.(*ast.Ident)
		return ok && identifier.Name == name
	})
}

// lastName returns an identifier's name, or the name after the dot of a selector, or "".
func lastName(expression ast.Expr) string {
	switch expression := expression.(type) {
	case *ast.Ident:
		return expression.Name
	case *ast.SelectorExpr:
		return expression.Sel.Name
	}
	return ""
}

// fillsApplyMsg matches no part of a tester, which only reads these messages.
func fillsApplyMsg(node ast.Node) bool {
	switch node := node.(type) {
	case *ast.AssignStmt:
		return lastName(node.Lhs[0]) == "CommandValid"
	case *ast.CompositeLit:
		return len(node.Elts) > 0 && lastName(node.Type) == "ApplyMsg"
	case *ast.KeyValueExpr:
		return lastName(node.Key) == "CommandValid"
	}
	return false
}
