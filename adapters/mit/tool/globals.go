package main

// Until 2026, the lab's tester runs all servers and Clerks in one process, so they may share global
// variables. Under Orrery, each server has its own copy. This file finds the variables for which that may matter.

import (
	"fmt"
	"go/ast"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

const shownGlobals = 3

var (
	// Every process runs the init functions, and logging does not affect any result.
	harmlessFunction = regexp.MustCompile(`^init$|(?i:debug|print|logger|logging|verbos)`)
	changingCall     = regexp.MustCompile(`^(delete|Store|LoadOrStore|Swap|CompareAndSwap|Set|Put|Push)`)
)

// changedBy returns the expressions that a node assigns to, sends on or stores something in.
func (f *sourceFile) changedBy(node ast.Node) []ast.Expr {
	switch node := node.(type) {
	case *ast.AssignStmt:
		if node.Tok != token.DEFINE {
			return node.Lhs
		}
	case *ast.IncDecStmt:
		return []ast.Expr{node.X}
	case *ast.SendStmt:
		return []ast.Expr{node.Chan}
	case *ast.CallExpr:
		if !changingCall.MatchString(calledName(node)) || len(node.Args) == 0 {
			return nil
		}
		if method, ok := node.Fun.(*ast.SelectorExpr); ok && f.importedName(method) == "" {
			return []ast.Expr{method.X}
		}
		if pointer, ok := node.Args[0].(*ast.UnaryExpr); ok {
			return []ast.Expr{pointer.X}
		}
		return node.Args[:1]
	}
	return nil
}

// globalIn returns the name of the solution's global variable that an expression is part of, or "".
func (s *solution) globalIn(f *sourceFile, expression ast.Expr) string {
	root := rootName(expression)
	if root == nil || !f.isGlobal(root) {
		return ""
	}
	name, folder := root.Name, filepath.Dir(f.path)
	ast.Inspect(expression, func(node ast.Node) bool {
		selector, ok := node.(*ast.SelectorExpr)
		for _, spec := range f.syntax.Imports {
			if ok && selector.X == root && importName(spec) == root.Name {
				name, folder = selector.Sel.Name, s.resolve(f, spec)
			}
		}
		return true
	})
	for _, other := range s.ownFiles {
		object := other.syntax.Scope.Lookup(name)
		if object != nil && object.Kind == ast.Var && filepath.Dir(other.path) == folder && !other.onlyLogs() {
			return name
		}
	}
	return ""
}

// findChangedGlobals describes the first change of each variable. It leaves out the counters, which
// the adapter keeps unique, and the files of the lab's tester, which never run.
func (s *solution) findChangedGlobals() (found []string) {
	seen := map[string]bool{"": true}
	for _, f := range s.ownFiles {
		for _, function := range f.functions() {
			if harmlessFunction.MatchString(function.Name.Name) || strings.Contains(f.text, `"testing"`) {
				continue
			}
			ast.Inspect(function, func(node ast.Node) bool {
				if _, isCounter := f.incremented(node).(*ast.Ident); isCounter {
					return true
				}
				for _, target := range f.changedBy(node) {
					if name := s.globalIn(f, target); !seen[name] {
						seen[name], found = true, append(found, fmt.Sprintf("%s (%s)", name, place(node)))
					}
				}
				return true
			})
		}
	}
	return found
}

func (s *solution) warnAboutGlobals() {
	if s.service == nil || !s.service.sharesProcess {
		return
	}
	found := s.findChangedGlobals()
	if len(found) > shownGlobals {
		found = append(found[:shownGlobals], "and others")
	}
	if len(found) > 0 {
		fmt.Fprintf(os.Stderr, "Warning: your code changes global variables: %s.\n"+
			"The lab's servers share them, but under Orrery each server has its own copy,\n"+
			"which a crash resets. If you rely on sharing them, a failure may not be a bug.\n", strings.Join(found, ", "))
	}
}
