package main

// This file shows the adapter each value that the solution passes to gob or to labgob.

import (
	"fmt"
	"go/ast"
	"go/types"
	"regexp"
)

var (
	gobConstructor = regexp.MustCompile(`gob\.New(En|De)coder$`)
	gobCoderType   = regexp.MustCompile(`gob\.(Lab)?(En|De)coder$`)
	gobRegister    = regexp.MustCompile(`gob\.Register(Name)?$`)
)

// isGobCoder must not accept another value, whose Encode or Decode may not take every type.
func (f *sourceFile) isGobCoder(expression ast.Expr) bool {
	if call, ok := expression.(*ast.CallExpr); ok {
		return gobConstructor.MatchString(f.importedName(call.Fun))
	}
	name, ok := expression.(*ast.Ident)
	if !ok || name.Obj == nil {
		return false
	}
	switch declaration := name.Obj.Decl.(type) {
	case *ast.AssignStmt:
		return len(declaration.Rhs) == 1 && f.isGobCoder(declaration.Rhs[0])
	case *ast.ValueSpec:
		return len(declaration.Values) == 1 && f.isGobCoder(declaration.Values[0])
	case *ast.Field:
		return gobCoderType.MatchString(types.ExprString(declaration.Type))
	}
	return false
}

func (e *editor) watchGob(node ast.Node) {
	call, ok := node.(*ast.CallExpr)
	if !ok || len(call.Args) == 0 {
		return
	}
	method, ok := call.Fun.(*ast.SelectorExpr)
	if !ok {
		return
	}
	switch value := call.Args[len(call.Args)-1]; {
	case gobRegister.MatchString(e.importedName(method)), method.Sel.Name == "Encode" && e.isGobCoder(method.X):
		e.wrap(value, hook+"Encodes(", ")")
	case method.Sel.Name == "Decode" && e.isGobCoder(method.X):
		e.wrap(value, fmt.Sprintf("%sDecodes(%q, ", hook, place(call)), ")")
	}
}
