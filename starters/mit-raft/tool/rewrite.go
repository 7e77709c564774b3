package main

// This file inserts calls of the adapter into a source file. It edits the text instead of printing
// the syntax tree, and never adds a line, so that errors and stack traces keep their line numbers.

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"os"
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
)

type edit struct {
	from, to int
	text     string
}

type editor struct {
	*sourceFile
	edits []edit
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
		} else if spec.Path.Value == `"sync"` && delayed {
			e.replace(spec.Path.Pos(), spec.Path.End(), strconv.Quote(s.adapterPath()+"/sync"))
		}
	}
	e.connectLab()
	ast.Inspect(f.syntax, func(node ast.Node) bool {
		e.adaptLibraryCall(node)
		if delayed {
			e.instrument(s, node)
		}
		return true
	})
	return e.apply(s.adapterPath()), len(e.edits) > 0
}

func (f *sourceFile) onlyLogs() bool {
	name := filepath.Base(f.path)
	return loggingFile.MatchString(name) && !strings.Contains(f.text, "Raft")
}

func (e *editor) apply(adapterPath string) string {
	for _, change := range e.edits {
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
	return text.String() + e.text[done:]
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
func (e *editor) connectLab() {
	if object := e.syntax.Scope.Lookup("ClientEnd"); object != nil && object.Kind == ast.Typ {
		if end, ok := object.Decl.(*ast.TypeSpec).Type.(*ast.StructType); ok {
			e.insert(end.Fields.Opening+1, "OrreryPeer int;")
		}
	}
	for _, f := range e.functions() {
		name, receiver := f.Name.Name, ""
		if f.Recv != nil && len(fieldNames(f.Recv)) == 1 {
			receiver = strings.TrimPrefix(types.ExprString(f.Recv.List[0].Type), "*")
		}
		switch {
		case f.Recv == nil && name == "init":
			e.prepend(f.Body, fmt.Sprintf("defer %sRefuseOnPanic(%q)", hook, place(f)))
		case receiver == "ClientEnd" && name == "Call":
			e.prepend(f.Body, fmt.Sprintf("return %sCall(%s.OrreryPeer, %s)", hook, fieldNames(f.Recv)[0],
				strings.Join(fieldNames(f.Type.Params), ", ")))
		case receiver == "Persister" && strings.HasPrefix(name, "Save"):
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
	if statement, ok := node.(*ast.ExprStmt); ok && isCallOf(statement.X, "signal.Notify") {
		e.wrap(statement, "if false { ", " }") // Under WASI, Go would wait for signals in a busy loop.
	}
	call, ok := node.(*ast.CallExpr)
	if !ok || len(call.Args) == 0 {
		return
	}
	literal, isLiteral := call.Args[0].(*ast.BasicLit)
	switch {
	case isCallOf(call, "rand.Seed"):
		e.wrap(call.Args[0], hook+"Seed(", ")")
	case isCallOf(call, "os.Getenv") && isLiteral:
		name, _ := strconv.Unquote(literal.Value)
		e.wrap(call, hook+"Getenv(", fmt.Sprintf(", %q)", os.Getenv(name)))
	case isCallOf(call, "http.ListenAndServe") && len(call.Args) == 2:
		e.wrap(call.Args[0], hook+"Address(", ")")
	case isCallOf(call, "net.Listen") && len(call.Args) == 2:
		e.wrap(call.Args[1], hook+"Address(", ")")
	}
}

func place(node ast.Node) string {
	position := positions.Position(node.Pos())
	return fmt.Sprintf("%s:%d", filepath.Base(position.Filename), position.Line)
}

func isCallOf(expression ast.Expr, name string) bool {
	call, ok := expression.(*ast.CallExpr)
	return ok && types.ExprString(call.Fun) == name
}

func (e *editor) instrument(s *solution, node ast.Node) {
	switch node := node.(type) {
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
			e.prepend(node.Body, hook+"Spin()")
		}
	case *ast.BlockStmt:
		e.markAssignments(node.List)
	case *ast.CaseClause:
		e.markAssignments(node.Body)
	case *ast.CommClause:
		e.markAssignments(node.Body)
	}
}

func (s *solution) runsOnlyAsGoroutine(name string) bool {
	starts := map[ast.Node]bool{}
	isCalled := s.contains(false, func(node ast.Node) bool {
		if statement, ok := node.(*ast.GoStmt); ok && calledName(statement.Call) == name {
			starts[statement.Call] = true
		}
		return calledName(node) == name && !starts[node]
	})
	return len(starts) > 0 && !isCalled
}

func (e *editor) markAssignments(statements []ast.Stmt) {
	for _, statement := range statements {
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
}
