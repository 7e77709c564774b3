package adapter

// Each gob is complete by itself, as in the lab. Most of the time for decoding one goes into the
// type definitions at its start, so a decoder is reused for gobs that start in the same way.

import (
	"bytes"
	"encoding/gob"
	"fmt"
)

type decoder struct {
	*gob.Decoder
	input *bytes.Buffer
}

var decoders = map[string]decoder{}

func toGob(values ...any) []byte {
	var buffer bytes.Buffer
	encoder := gob.NewEncoder(&buffer)
	for _, value := range values {
		if err := encoder.Encode(value); err != nil {
			panic(fmt.Sprintf("cannot encode a %T: %v", value, err))
		}
	}
	return buffer.Bytes()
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
