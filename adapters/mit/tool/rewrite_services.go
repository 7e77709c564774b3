package main

// This file makes the changes to a source file that only kvraft and shardkv need.

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"strings"
)

var (
	// A range loop over anything else is unlikely to read applyCh, so it is not slowed down.
	channelName = regexp.MustCompile(`(?i)ch|apply`)
	// The methods of Raft that encode its persistent state.
	persistingMethod = regexp.MustCompile(`(?i)persist|encode.*state`)
	replyType        = regexp.MustCompile(`^\*.*(Reply|Resp)`)
	exitingFunction  = regexp.MustCompile(`^(os\.Exit|log\.Fatal(f|ln)?)$`)
)

// exportShardFunction lets the main package call key2shard, which the lab had until 2024.
func (e *editor) exportShardFunction(s *solution) {
	if e.sourceFile != s.declaringHere("MakeClerk") {
		return
	}
	shard := "-1"
	if s.declaringHere("key2shard") != nil {
		shard = "int(key2shard(key))"
	}
	e.ending += fmt.Sprintf("\nfunc OrreryShardOf(key string) int { return %s }\n", shard)
}

// imitateSharedProcess is an essential change, because a correct solution may fail without it.
func (e *editor) imitateSharedProcess(s *solution, node ast.Node) {
	switch node := node.(type) {
	case *ast.File:
		e.registerCounters(s)
	case *ast.CallExpr:
		e.registerEarly(node)
	}
}

func (e *editor) watchService(s *solution, node ast.Node) {
	switch node := node.(type) {
	case *ast.FuncDecl:
		e.watchFunction(s, node)
	case *ast.CallExpr:
		if calledName(node) == "CondInstallSnapshot" {
			e.wrap(node, hook+"Installs(", ")")
		}
	case *ast.RangeStmt:
		if node.Value == nil && channelName.MatchString(lastName(node.X)) {
			e.insert(node.Body.Lbrace+1, reportReceive(node.X, node.Key))
		}
	case *ast.BlockStmt:
		e.watchStatements(node.List)
	case *ast.CaseClause:
		e.watchStatements(node.Body)
	case *ast.CommClause:
		if assignment, ok := node.Comm.(*ast.AssignStmt); ok {
			e.insert(node.Colon+1, reportReceive(receivedFrom(assignment), assignment.Lhs[0]))
		}
		e.watchStatements(node.Body)
	}
}

// isVariable accepts an expression such as kv.applyCh, which can be evaluated again without effect.
func isVariable(expression ast.Expr) bool {
	if selector, ok := expression.(*ast.SelectorExpr); ok {
		return isVariable(selector.X)
	}
	identifier, ok := expression.(*ast.Ident)
	return ok && identifier.Name != "_"
}

func reportReceive(channel, value ast.Expr) string {
	if !isVariable(channel) || !isVariable(value) {
		return ""
	}
	return fmt.Sprintf("%sReceived(%q, %s, %s);", hook, place(channel), types.ExprString(channel), types.ExprString(value))
}

func (e *editor) watchStatements(statements []ast.Stmt) {
	for _, statement := range statements {
		switch statement := statement.(type) {
		case *ast.AssignStmt:
			if receivedFrom(statement) != nil {
				e.insert(statement.End(), "; "+reportReceive(receivedFrom(statement), statement.Lhs[0]))
			}
			if name := rootName(statement.Lhs[0]); name != statement.Lhs[0] && isReplyParameter(name) {
				e.insert(statement.Pos(), fmt.Sprintf("%sFillsReply(%q, %s); ", hook, place(statement), name.Name))
			}
		case *ast.ExprStmt:
			if call, ok := statement.X.(*ast.CallExpr); ok && exitingFunction.MatchString(e.importedName(call.Fun)) {
				e.insert(statement.Pos(), fmt.Sprintf("%sExits(%q); ", hook, place(statement)))
			}
		}
	}
}

// rootName returns the x of an expression such as x.field[key] or *x, or nil.
func rootName(expression ast.Expr) *ast.Ident {
	switch expression := expression.(type) {
	case *ast.Ident:
		return expression
	case *ast.SelectorExpr:
		return rootName(expression.X)
	case *ast.IndexExpr:
		return rootName(expression.X)
	case *ast.StarExpr:
		return rootName(expression.X)
	}
	return nil
}

// isReplyParameter accepts a parameter that may point to the reply of an RPC handler.
func isReplyParameter(name *ast.Ident) bool {
	if name == nil || name.Obj == nil {
		return false
	}
	parameter, ok := name.Obj.Decl.(*ast.Field)
	return ok && replyType.MatchString(types.ExprString(parameter.Type))
}

// controllerTakesSnapshots reports whether the Raft of shardkv's controller may read its saved state.
func (s *solution) controllerTakesSnapshots() bool {
	folder := s.controllerFolder()
	for _, f := range s.files {
		if filepath.Dir(f.path) == folder && calls([]*sourceFile{f}, "Snapshot") {
			return true
		}
	}
	return false
}

// markPersistentState lets the adapter leave out the state of a Raft that never restarts.
func (e *editor) markPersistentState(body *ast.BlockStmt) {
	if file := positions.File(body.Pos()); !strings.Contains(e.text[file.Offset(body.Pos()):file.Offset(body.End())], "gob.NewEncoder(") {
		return // Another Encode may not accept every type.
	}
	ast.Inspect(body, func(node ast.Node) bool {
		if call, ok := node.(*ast.CallExpr); ok && calledName(call) == "Encode" && len(call.Args) == 1 {
			e.wrap(call.Args[0], hook+"Persistent(", ")")
		}
		return true
	})
}

func (e *editor) watchFunction(s *solution, f *ast.FuncDecl) {
	name, parameters := f.Name.Name, fieldNames(f.Type.Params)
	switch {
	case f.Body == nil:
	case name == "Make" && f.Recv == nil && len(parameters) >= makeParameters:
		if _, ok := parameterTypes(f)[makeParameters-1].(*ast.ChanType); ok && parameters[makeParameters-1] != "_" {
			e.prepend(f.Body, fmt.Sprintf("%sUsesApplyChannel(%s)", hook, parameters[makeParameters-1]))
		}
	case receiverType(f) == "Raft" && persistingMethod.MatchString(name):
		if s.service.sharded && !s.service.versioned && !s.controllerTakesSnapshots() {
			e.markPersistentState(f.Body)
		}
	case (name == "Get" || name == "Put") && receiverType(f) == "Clerk" && filepath.Dir(e.path) == s.raftFolder:
		e.prepend(f.Body, fmt.Sprintf("var orreryLine string; defer %sReturned(&orreryLine)", hook))
		ast.Inspect(f.Body, func(node ast.Node) bool {
			if _, ok := node.(*ast.ReturnStmt); ok {
				e.insert(node.Pos(), fmt.Sprintf("orreryLine = %q; ", place(node)))
			}
			_, isClosure := node.(*ast.FuncLit)
			return !isClosure
		})
	}
}

// isGlobal reports whether a name is declared outside any function, perhaps in another file.
func (f *sourceFile) isGlobal(name *ast.Ident) bool {
	return name.Obj == nil || name.Obj == f.syntax.Scope.Lookup(name.Name)
}

// registerEarly repeats a call such as labgob.Register(Op{}) in an init function. If all servers share
// a process, a restarted server can decode its log before it gets to that call.
func (e *editor) registerEarly(call *ast.CallExpr) {
	if len(call.Args) != 1 || !strings.HasSuffix(e.importedName(call.Fun), "gob.Register") {
		return
	}
	usesLocalName := false
	ast.Inspect(call.Args[0], func(node ast.Node) bool {
		name, ok := node.(*ast.Ident)
		usesLocalName = usesLocalName || ok && !e.isGlobal(name)
		return true
	})
	if file := positions.File(call.Pos()); !usesLocalName {
		e.ending += fmt.Sprintf("\nfunc init() { defer func() { recover() }(); %s }\n", e.text[file.Offset(call.Pos()):file.Offset(call.End())])
	}
}

// incremented returns the x of x++, x += 1, x.Add(1) or atomic.AddInt64(&x, 1), or nil.
func (f *sourceFile) incremented(node ast.Node) ast.Expr {
	switch node := node.(type) {
	case *ast.IncDecStmt:
		if node.Tok == token.INC {
			return node.X
		}
	case *ast.AssignStmt:
		if node.Tok == token.ADD_ASSIGN && types.ExprString(node.Rhs[0]) == "1" {
			return node.Lhs[0]
		}
	case *ast.CallExpr:
		method, ok := node.Fun.(*ast.SelectorExpr)
		if !ok || len(node.Args) == 0 || types.ExprString(node.Args[len(node.Args)-1]) != "1" {
			return nil
		}
		if pointer, ok := node.Args[0].(*ast.UnaryExpr); ok && strings.HasPrefix(f.importedName(method), "sync/atomic.Add") {
			return pointer.X
		} else if method.Sel.Name == "Add" {
			return method.X
		}
	}
	return nil
}

// registerCounters tells the adapter about the global variables that this file increments.
func (e *editor) registerCounters(s *solution) {
	ast.Inspect(e.syntax, func(node ast.Node) bool {
		name, ok := e.incremented(node).(*ast.Ident)
		if ok && e.isGlobal(name) && s.declaring(name.Name, filepath.Base(filepath.Dir(e.path))) != nil {
			e.ending += fmt.Sprintf("\nfunc init() { %sCounter(&%s) }\n", hook, name.Name)
		}
		return true
	})
}
