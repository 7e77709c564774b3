package main

// This file inserts calls of the adapter into a source file. It edits the text instead of printing
// the syntax tree, and never adds a line, so that errors and stack traces keep their line numbers.

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"sort"
	"strconv"
	"strings"
)

const hook = "orreryAdapter." // The qualifier of every inserted call.

var (
	// Logging must not change the run, so a file that only logs keeps its own locks and gets no delays.
	loggingFile = regexp.MustCompile(`(?i)debug|logger|logging|print`)
	// These functions of the lab's tester would talk to the tester's process.
	annotator = regexp.MustCompile(`^(Annotate|PostAnnotator|GetAnnotator)`)
	// These functions draw from the global generator, and a Rand has them as methods.
	randomFunction = regexp.MustCompile(`^math/rand/v2\.(Int|Uint|Float|Norm|Exp|Perm|Shuffle)`)
	timerWrappers  = map[string]string{"time.Sleep": "Waits", "time.After": "Waits", "time.AfterFunc": "Waits",
		"time.NewTimer": "Waits", "time.Tick": "Ticks", "time.NewTicker": "Ticks"}
)

type edit struct {
	from, to int
	text     string
}

type editor struct {
	*sourceFile
	edits  []edit
	ending string
}

func (e *editor) replace(from, to token.Pos, text string) {
	file := positions.File(from)
	e.edits = append(e.edits, edit{file.Offset(from), file.Offset(to), text})
}

func (e *editor) insert(at token.Pos, text string) { e.replace(at, at, text) }

func (e *editor) prepend(body *ast.BlockStmt, statement string) {
	e.insert(body.Lbrace+1, statement+";")
}

func (e *editor) wrap(node ast.Node, before, after string) {
	e.insert(node.Pos(), before)
	e.insert(node.End(), after)
}

// rewrite returns the file's new text. Without `instrumented`, it makes only the essential changes.
func (f *sourceFile) rewrite(s *solution, instrumented bool) (text string, changed bool) {
	e := &editor{sourceFile: f}
	instrumented = instrumented && !f.fromLab
	delayed := instrumented && !f.onlyLogs()
	for _, spec := range f.syntax.Imports {
		if folder := s.resolve(f, spec); folder != "" && strconv.Quote(s.importPath(folder)) != spec.Path.Value {
			e.replace(spec.Path.Pos(), spec.Path.End(), strconv.Quote(s.importPath(folder)))
		} else if spec.Path.Value == `"sync"` && delayed && importName(spec) != "_" && importName(spec) != "." {
			e.ending = "\nvar _ " + importName(spec) + ".Locker\n" // The file may use nothing else of the package.
		}
	}
	e.connectLab(s)
	if s.service != nil {
		e.exportShardFunction(s)
	}
	ast.Inspect(f.syntax, func(node ast.Node) bool {
		if isPartOfPersister(node) {
			return false
		}
		e.adaptLibraryCall(node)
		if s.service != nil && s.service.sharesProcess && !f.fromLab {
			e.imitateSharedProcess(s, node)
		}
		if instrumented && s.service != nil {
			e.watchService(s, node)
		}
		if instrumented {
			e.watchGob(node)
		}
		if delayed {
			e.instrument(s, node)
		}
		return true
	})
	return e.apply(s.adapterPath()), len(e.edits) > 0 || e.ending != ""
}

// isPartOfPersister recognizes the lab's persister in any file. A Save takes no time, so it gets no delays.
func isPartOfPersister(node ast.Node) bool {
	switch node := node.(type) {
	case *ast.TypeSpec:
		return node.Name.Name == "Persister"
	case *ast.FuncDecl:
		return receiverType(node) == "Persister" || node.Name.Name == "MakePersister"
	}
	return false
}

func (f *sourceFile) onlyLogs() bool {
	name := filepath.Base(f.path)
	return loggingFile.MatchString(name) && !strings.Contains(f.text, "Raft")
}

func (e *editor) apply(adapterPath string) string {
	for _, change := range append(e.edits, edit{text: e.ending}) {
		if strings.Contains(change.text, hook) {
			e.insert(e.syntax.Name.End(), fmt.Sprintf("; import %s %q", strings.TrimSuffix(hook, "."), adapterPath))
			break
		}
	}
	sort.SliceStable(e.edits, func(i, k int) bool { return e.edits[i].from < e.edits[k].from })
	var text strings.Builder
	done := 0
	for _, change := range e.edits {
		text.WriteString(e.text[done:change.from] + change.text)
		done = change.to
	}
	return text.String() + e.text[done:] + e.ending
}

func fieldNames(list *ast.FieldList) (names []string) {
	for _, field := range list.List {
		for _, name := range field.Names {
			names = append(names, name.Name)
		}
	}
	return names
}

// connectLab connects the lab's own network and persister, and all init functions, to the adapter.
func (e *editor) connectLab(s *solution) {
	call := "Call"
	if s.service != nil {
		call = "CallService"
	}
	for _, name := range []string{"ClientEnd", "Clnt"} {
		if object := e.syntax.Scope.Lookup(name); object != nil && object.Kind == ast.Typ {
			if end, ok := object.Decl.(*ast.TypeSpec).Type.(*ast.StructType); ok {
				e.insert(end.Fields.Opening+1, "OrreryPeer int;")
			}
		}
	}
	for _, f := range e.functions() {
		name, receiver := f.Name.Name, ""
		if f.Recv != nil && len(fieldNames(f.Recv)) == 1 {
			receiver = receiverType(f)
		}
		switch {
		case f.Recv == nil && name == "init":
			e.prepend(f.Body, fmt.Sprintf("defer %sRefuseOnPanic(%q)", hook, place(f)))
		case receiver == "ClientEnd" && name == "Call":
			e.prepend(f.Body, fmt.Sprintf("return %s(%s.OrreryPeer, %s)", hook+call, fieldNames(f.Recv)[0],
				strings.Join(fieldNames(f.Type.Params), ", ")))
		case receiver == "Clnt" && name == "Call" && s.service != nil:
			e.prepend(f.Body, fmt.Sprintf("return %sCallByName(%s.OrreryPeer, %s)", hook, fieldNames(f.Recv)[0],
				strings.Join(fieldNames(f.Type.Params), ", ")))
		case receiver == "Persister" && (strings.HasPrefix(name, "Save") || s.service != nil && strings.Contains(name, "Save")):
			e.prepend(f.Body, fmt.Sprintf("defer %sSaved(%s)", hook, fieldNames(f.Recv)[0]))
		case e.fromLab && annotator.MatchString(name) && f.Type.Results == nil:
			e.prepend(f.Body, "return")
		case e.fromLab && annotator.MatchString(name) && types.ExprString(f.Type.Results.List[0].Type) == "int64":
			e.prepend(f.Body, "return 0")
		}
	}
}

// adaptLibraryCall handles the calls that mean something else in a simulated process of its own.
func (e *editor) adaptLibraryCall(node ast.Node) {
	switch node := node.(type) {
	case *ast.ExprStmt:
		if call, ok := node.X.(*ast.CallExpr); ok && e.importedName(call.Fun) == "os/signal.Notify" {
			e.wrap(node, "if false { ", " }") // Under WASI, Go would wait for signals in a busy loop.
		}
	case *ast.SelectorExpr:
		if randomFunction.MatchString(e.importedName(node)) {
			e.insert(node.X.End(), ".New("+hook+"Source{})")
		}
	case *ast.CallExpr:
		if len(node.Args) > 0 {
			e.adaptArguments(node)
		}
	}
}

func (e *editor) adaptArguments(call *ast.CallExpr) {
	literal, isLiteral := call.Args[0].(*ast.BasicLit)
	switch name := e.importedName(call.Fun); {
	case name == "math/rand.Seed":
		e.wrap(call.Args[0], hook+"Seed(", ")")
	case name == "math/rand/v2.N":
		e.insert(call.Pos(), hook+"N(")
		e.replace(call.Fun.(*ast.SelectorExpr).Sel.Pos(), call.Lparen+1, "New("+hook+"Source{}).Uint64N, ")
	case name == "os.Getenv" && isLiteral:
		variable, _ := strconv.Unquote(literal.Value)
		e.insert(call.Pos(), fmt.Sprintf("%sGetenv(%q, ", hook, os.Getenv(variable)))
		e.insert(call.Rparen, ")")
	case name == "net/http.ListenAndServe" && len(call.Args) == 2:
		e.wrap(call.Args[0], hook+"Address(", ")")
	case name == "net.Listen" && len(call.Args) == 2:
		e.wrap(call.Args[1], hook+"Address(", ")")
	}
}

func place(node ast.Node) string {
	position := positions.Position(node.Pos())
	return fmt.Sprintf("%s:%d", filepath.Base(position.Filename), position.Line)
}

func importName(spec *ast.ImportSpec) string {
	if spec.Name != nil {
		return spec.Name.Name
	}
	imported, _ := strconv.Unquote(spec.Path.Value)
	return path.Base(strings.TrimSuffix(imported, "/v2"))
}

// importedName returns a name such as "math/rand.Seed" if the expression selects from a package, or "".
func (f *sourceFile) importedName(expression ast.Expr) string {
	selector, ok := expression.(*ast.SelectorExpr)
	if !ok {
		return ""
	}
	// A name that the parser has resolved is a variable that hides the package.
	if qualifier, ok := selector.X.(*ast.Ident); ok && qualifier.Obj == nil {
		for _, spec := range f.syntax.Imports {
			if imported, _ := strconv.Unquote(spec.Path.Value); importName(spec) == qualifier.Name {
				return imported + "." + selector.Sel.Name
			}
		}
	}
	return ""
}

func (e *editor) instrument(s *solution, node ast.Node) {
	switch node := node.(type) {
	case *ast.SelectorExpr:
		if name := e.importedName(node); name == "sync.Mutex" || name == "sync.RWMutex" {
			e.replace(node.Pos(), node.End(), hook+node.Sel.Name)
		}
	case *ast.CallExpr:
		if wrapper := timerWrappers[e.importedName(node.Fun)]; wrapper != "" && len(node.Args) > 0 {
			e.wrap(node.Args[0], fmt.Sprintf("%s%s(%q, ", hook, wrapper, place(node)), ")")
		}
	case *ast.GoStmt:
		if function, ok := node.Call.Fun.(*ast.FuncLit); ok {
			e.prepend(function.Body, hook+"BeginGoroutine()")
		}
	case *ast.FuncDecl:
		if node.Body != nil && s.runsOnlyAsGoroutine(node.Name.Name) {
			e.prepend(node.Body, hook+"BeginGoroutine()")
		}
	case *ast.ForStmt:
		if node.Post == nil {
			e.prepend(node.Body, fmt.Sprintf("%sSpin(%q)", hook, place(node)))
		}
	case *ast.BlockStmt:
		e.instrumentStatements(node.List)
	case *ast.CaseClause:
		e.instrumentStatements(node.Body)
	case *ast.CommClause:
		e.instrumentStatements(node.Body)
	}
}

func (s *solution) runsOnlyAsGoroutine(name string) bool {
	starts := map[ast.Node]bool{}
	isCalled := contains(s.ownFiles, func(node ast.Node) bool {
		if statement, ok := node.(*ast.GoStmt); ok && calledName(statement.Call) == name {
			starts[statement.Call] = true
		}
		return calledName(node) == name && !starts[node]
	})
	return len(starts) > 0 && !isCalled
}

func (e *editor) instrumentStatements(statements []ast.Stmt) {
	for _, statement := range statements {
		e.markAssignment(statement)
		if send, ok := statement.(*ast.SendStmt); ok {
			e.delaySend(send)
		} else if _, ok := statement.(*ast.SelectStmt); ok || receivedFrom(statement) != nil {
			e.insert(statement.Pos(), hook+"BeforeChannel(); ")
		}
	}
}

// receivedFrom returns the channel of a statement such as `m := <-applyCh`, or nil.
func receivedFrom(statement ast.Node) ast.Expr {
	var value ast.Expr
	switch statement := statement.(type) {
	case *ast.ExprStmt:
		value = statement.X
	case *ast.AssignStmt:
		value = statement.Rhs[0]
	}
	if receive, ok := value.(*ast.UnaryExpr); ok && receive.Op == token.ARROW {
		return receive.X
	}
	return nil
}

// delaySend shows the value to the adapter. An expression that may be an untyped constant must stay
// where it is, because a variable would give it the wrong type.
func (e *editor) delaySend(send *ast.SendStmt) {
	sending := func(value string) string { return fmt.Sprintf("%sSending(%q, %s); ", hook, place(send), value) }
	switch value := send.Value.(type) {
	case *ast.CompositeLit, *ast.CallExpr, *ast.IndexExpr, *ast.StarExpr:
		e.insert(send.Pos(), "{ orreryChannel, orreryValue := ")
		e.replace(send.Arrow, send.Arrow+token.Pos(len("<-")), ",")
		e.insert(send.End(), "; "+sending("orreryValue")+"orreryChannel <- orreryValue }")
	case *ast.Ident:
		e.insert(send.Pos(), sending(value.Name))
	default:
		e.insert(send.Pos(), sending("nil"))
	}
}

func (e *editor) markAssignment(statement ast.Stmt) {
	var targets []ast.Expr
	switch statement := statement.(type) {
	case *ast.AssignStmt:
		targets = statement.Lhs
	case *ast.IncDecStmt:
		targets = []ast.Expr{statement.X}
	}
	for _, target := range targets {
		if _, isVariable := target.(*ast.Ident); !isVariable {
			e.insert(statement.End(), fmt.Sprintf("; %sAssigned(%q)", hook, place(statement)))
			break
		}
	}
}
