// Package rpc has the requests and the versioned store that all services since 2025 share.
package rpc

import "course/rsm"

type (
	Err      string
	Tversion uint64
)

type Args struct {
	IsPut      bool
	Key, Value string
	Version    Tversion
}

// An empty Err asks the Clerk to try another server.
type Reply struct {
	Value   string
	Version Tversion
	Err     Err
}

type Store map[string]Reply

func (s Store) Apply(args Args) Reply {
	old, exists := s[args.Key]
	switch {
	case !exists && rsm.Has("bug-creates-no-key"):
		return Reply{Err: "ErrNoKey"}
	case args.IsPut && args.Version == old.Version:
		s[args.Key] = Reply{args.Value, old.Version + 1, "OK"}
		return Reply{Err: "OK"}
	case !exists:
		return Reply{Err: "ErrNoKey"}
	case args.IsPut:
		return Reply{Err: "ErrVersion"}
	}
	return old
}
