package adapter

// The course's labgob names the two common misuses of gob, but only on its standard output. This
// file finds the same ones in RPCs and in saved state, and brings them to Orrery's report.

import (
	"encoding"
	"encoding/gob"
	"reflect"
	"slices"
	"strings"
)

// A misuse is a lowercase field, or else a non-default value into which gob decodes.
type misuse struct {
	value       string
	isLowercase bool
}

const defaultsDepth = 3 // As in labgob.

var (
	checkedTypes    []reflect.Type
	misuses         []misuse
	reportedMisuses int
)

func noteMisuse(m misuse) {
	if !slices.Contains(misuses, m) {
		misuses = append(misuses, m)
	}
}

// reportMisuses has to wait if the solution registers its types in an init function.
func reportMisuses() {
	for names != nil && trial == nil && reportedMisuses < len(misuses) {
		m := misuses[reportedMisuses]
		reportedMisuses++
		reportFinding(object{"type": "lab_gob", "value": m.value, "lowercase": m.isLowercase})
	}
}

// describeMisuses returns sentences about the trial run.
func describeMisuses() (text string) {
	const shown = 4
	list := func(isLowercase bool) string {
		var values []string
		for _, m := range misuses {
			if m.isLowercase == isLowercase && len(values) < shown {
				values = append(values, m.value)
			}
		}
		return strings.Join(values, ", ")
	}
	if fields := list(true); fields != "" {
		text += "Gob drops lowercase fields (" + fields + "), so capitalize those that must be sent or saved. "
	}
	if values := list(false); values != "" {
		text += "Gob decodes into non-default values (" + values + "), which survive if the sender's value is zero. "
	}
	return text
}

func encodesItself(t reflect.Type) bool {
	switch reflect.New(t).Interface().(type) {
	case gob.GobEncoder, encoding.BinaryMarshaler:
		return true
	}
	return false
}

func checkFields(t reflect.Type) {
	if t == nil || slices.Contains(checkedTypes, t) {
		return
	}
	if checkedTypes = append(checkedTypes, t); encodesItself(t) {
		return
	}
	switch t.Kind() {
	case reflect.Struct:
		for i := 0; i < t.NumField(); i++ {
			if field := t.Field(i); field.IsExported() {
				checkFields(field.Type)
			} else {
				noteMisuse(misuse{strings.TrimPrefix(t.Name()+"."+field.Name, "."), true})
			}
		}
	case reflect.Map:
		checkFields(t.Key())
		checkFields(t.Elem())
	case reflect.Slice, reflect.Array, reflect.Pointer:
		checkFields(t.Elem())
	}
}

// findNonDefault returns a path such as ".Term" to a number, a string or a boolean that is set.
func findNonDefault(v reflect.Value, depth int) (path string, found bool) {
	switch kind := v.Kind(); {
	case depth > defaultsDepth || !v.IsValid() || v.IsZero():
		return "", false
	case kind == reflect.Pointer:
		return findNonDefault(v.Elem(), depth+1)
	case kind != reflect.Struct:
		return "", kind == reflect.Bool || kind == reflect.String || v.CanInt() || v.CanUint() || v.CanFloat()
	}
	for i := 0; i < v.NumField(); i++ {
		if path, found := findNonDefault(v.Field(i), depth+1); found && v.Type().Field(i).IsExported() {
			return "." + v.Type().Field(i).Name + path, true
		}
	}
	return "", false
}

// Encodes wraps each value that is encoded or registered.
func Encodes(value any) any {
	checkFields(reflect.TypeOf(value))
	reportMisuses()
	return value
}

// Decodes wraps each pointer into which a value is decoded. The line is "" for an RPC.
func Decodes(line string, pointer any) any {
	if path, found := findNonDefault(reflect.ValueOf(pointer), 1); found {
		name := "the variable"
		if path != "" {
			name = strings.TrimPrefix(follow(reflect.ValueOf(pointer)).Type().Name()+path, ".")
		}
		if line != "" {
			name += " at " + line
		}
		noteMisuse(misuse{name, false})
	}
	return Encodes(pointer)
}
