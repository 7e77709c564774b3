package adapter

// Each gob is complete by itself, as in the lab. Most of the time for encoding or decoding one goes
// into the type definitions at its start, so encoders and decoders are reused.

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"reflect"
)

type decoder struct {
	*gob.Decoder
	input *bytes.Buffer
}

// An encoder has already written the definitions for its type, and no others.
type encoder struct {
	*gob.Encoder
	of          reflect.Type
	definitions []byte
	output      *bytes.Buffer
}

var (
	decoders = map[string]decoder{}
	encoders []encoder
)

func takeEncoder(of reflect.Type) encoder {
	for i, e := range encoders {
		if e.of == of {
			encoders = append(encoders[:i], encoders[i+1:]...)
			return e
		}
	}
	output := new(bytes.Buffer)
	return encoder{gob.NewEncoder(output), of, nil, output}
}

func (e encoder) encode(value any) {
	if err := e.Encode(value); err != nil {
		panic(fmt.Sprintf("cannot encode a %T: %v", value, err))
	}
}

func toGob(value any) []byte {
	e := takeEncoder(reflect.TypeOf(Encodes(value)))
	e.output.Write(e.definitions)
	e.encode(value)
	data := bytes.Clone(e.output.Bytes())
	e.output.Reset()
	e.definitions = data[:definitionsSize(data)]
	// An interface value that defines its type splits the value into several items.
	if length, size := readUnsigned(data[len(e.definitions):]); len(e.definitions)+size+length == len(data) {
		encoders = append(encoders, e)
	}
	return data
}

// encodeSnapshot uses the format of the lab's tester.
func encodeSnapshot(commands []any) []byte {
	var snapshot bytes.Buffer
	e := encoder{Encoder: gob.NewEncoder(&snapshot)}
	e.encode(len(commands) - 1)
	e.encode(commands)
	return snapshot.Bytes()
}

// readUnsigned decodes a number in gob's format, and also returns its size in bytes.
func readUnsigned(data []byte) (value, size int) {
	if data[0] < 128 {
		return int(data[0]), 1
	}
	size = 1 + 256 - int(data[0])
	for _, digit := range data[1:size] {
		value = value<<8 | int(digit)
	}
	return value, size
}

// definitionsSize skips the items with a negative type ID, which gob encodes as an odd number.
func definitionsSize(data []byte) (at int) {
	for {
		length, size := readUnsigned(data[at:])
		if id, _ := readUnsigned(data[at+size:]); id%2 == 0 {
			return at
		}
		at += size + length
	}
}

func fromGob(data []byte, into any) {
	Decodes("", into)
	definitions := data[:definitionsSize(data)]
	// An interface value may define its type again, which only a new decoder accepts.
	if d, known := decoders[string(definitions)]; known {
		if d.input.Write(data[len(definitions):]); d.Decode(into) == nil {
			return
		}
	}
	input := bytes.NewBuffer(append([]byte(nil), data...))
	d := decoder{gob.NewDecoder(input), input}
	decoders[string(definitions)] = d
	if err := d.Decode(into); err != nil {
		panic(fmt.Sprintf("cannot decode a %T: %v", into, err))
	}
}
