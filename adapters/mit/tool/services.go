package main

// This file writes the main package for the labs that follow Raft. It plays the part of their testers.

import (
	"fmt"
	"go/ast"
	"path/filepath"
	"strings"
)

const serviceTemplate = `//go:build go1.21

package main

import (
	adapter %q
	labrpc %q
	persister %q
	lab %q
%s)

func end(own, address int) *labrpc.ClientEnd { return &labrpc.ClientEnd{OrreryPeer: own + address} }

func ends(own int, addresses []int) (all []*labrpc.ClientEnd) {
	for _, address := range addresses {
		all = append(all, end(own, address))
	}
	return all
}

func byName(own int) func(string) *labrpc.ClientEnd {
	return func(name string) *labrpc.ClientEnd { return end(own, adapter.Resolve(name)) }
}

func configuration[Number, Group ~int | ~int32 | ~int64](number Number, owners []Group, groups map[Group][]string) (c adapter.Configuration) {
	c.Number = int(number)
	for _, owner := range owners {
		c.Owners = append(c.Owners, int(owner))
	}
	for group := range groups {
		c.Groups = append(c.Groups, int(group))
	}
	return c
}

func disk(s adapter.Seat) *persister.Persister { return s.Persister.(*persister.Persister) }

func list[T any](values ...T) (all []any) {
	for _, value := range values {
		all = append(all, value)
	}
	return all
}

func main() {
	service.HasSpeedTest = %t
	adapter.RunService(adapter.Lab{Module: %q, NewPersister: func() any { return persister.MakePersister() }, %s}, service)
}
%s`

const appendingClerk = `
func wrap(ck *lab.Clerk) adapter.Clerk {
	return adapter.Clerk{
		Get:    func(key string) (string, uint64, string) { return ck.Get(key), 0, "OK" },
		Put:    func(key, value string, _ uint64) string { ck.Put(key, value); return "OK" },
		Append: func(key, value string) { ck.Append(key, value) }}
}
`

const versionedClerk = `
func wrap(ck interface {
	Get(string) (string, rpc.Tversion, rpc.Err)
	Put(string, string, rpc.Tversion) rpc.Err
}) adapter.Clerk {
	return adapter.Clerk{
		Get: func(key string) (string, uint64, string) {
			value, version, err := ck.Get(key)
			return value, uint64(version), string(err)
		},
		Put: func(key, value string, version uint64) string { return string(ck.Put(key, value, rpc.Tversion(version))) }}
}
`

const kvraft = appendingClerk + `
var service = adapter.Service{
	StartServer: func(s adapter.Seat) []any { return list(lab.StartKVServer(ends(0, s.Peers), s.Me, disk(s), s.MaxRaftState)) },
	NewClerk:    func(servers []int, _ []string, own int) adapter.Clerk { return wrap(lab.MakeClerk(ends(own, servers))) }}
`

const kvraft2025 = versionedClerk + `
var service = adapter.Service{Versioned: true,
	StartServer: func(s adapter.Seat) []any {
		return list(lab.StartKVServer(ends(0, s.Peers), 0, s.Me, disk(s), s.MaxRaftState)...)
	},
	NewClerk: func(_ []int, names []string, own int) adapter.Clerk {
		return wrap(lab.MakeClerk(&persister.Clnt{OrreryPeer: own}, names))
	}}
`

const shardkv = appendingClerk + `
var service = adapter.Service{ControllerReplicas: 3, FirstGroup: 100, ShardOf: lab.OrreryShardOf,
	StartServer: func(s adapter.Seat) []any {
		return list(lab.StartServer(ends(0, s.Peers), s.Me, disk(s), s.MaxRaftState, s.Group, ends(0, s.Controllers), byName(0)))
	},
	StartController: func(s adapter.Seat) []any { return list(controller.StartServer(ends(0, s.Peers), s.Me, disk(s))) },
	NewClerk: func(controllers []int, _ []string, own int) adapter.Clerk {
		return wrap(lab.MakeClerk(ends(own, controllers), byName(own)))
	},
	NewController: func(replicas []int, own int) adapter.Controller {
		ck := controller.MakeClerk(ends(own, replicas))
		join := func(group int, servers []string) { ck.Join(map[int][]string{group: servers}) }
		return adapter.Controller{Begin: join, Join: join,
			Leave: func(group int) { ck.Leave([]int{group}) },
			Query: func() adapter.Configuration {
				config := ck.Query(-1)
				return configuration(config.Num, config.Shards[:], config.Groups)
			}}
	}}
`

// The verb stands for the parameter that the kvsrv of 2026 has gained.
const shardkv2025 = versionedClerk + `
func newController(own int) *controller.ShardCtrler { return controller.MakeShardCtrler(&persister.Clnt{OrreryPeer: own}) }

var service = adapter.Service{Versioned: true, ControllerReplicas: 1, FirstGroup: 1,
	ShardOf: func(key string) int { return int(shardcfg.Key2Shard(key)) },
	StartServer: func(s adapter.Seat) []any {
		return list(shardgrp.StartServerShardGrp(ends(0, s.Peers), persister.Tgid(s.Group), s.Me, disk(s), s.MaxRaftState)...)
	},
	StartController: func(s adapter.Seat) []any { return list(kvsrv.StartKVServer(%sends(0, s.Peers), 0, 0, disk(s))...) },
	NewClerk: func(_ []int, _ []string, own int) adapter.Clerk {
		return wrap(lab.MakeClerk(&persister.Clnt{OrreryPeer: own}, newController(0)))
	},
	NewController: func(_ []int, own int) adapter.Controller {
		sck := newController(own)
		return adapter.Controller{Recover: func() { sck.InitController() },
			Begin: func(group int, servers []string) {
				config := shardcfg.MakeShardConfig()
				config.JoinBalance(map[persister.Tgid][]string{persister.Tgid(group): servers})
				sck.InitConfig(config)
			},
			// Another controller may have made the same change since the adapter's own Query.
			Join: func(group int, servers []string) {
				if config := sck.Query().Copy(); config.Groups[persister.Tgid(group)] == nil {
					config.JoinBalance(map[persister.Tgid][]string{persister.Tgid(group): servers})
					adapter.Proposes(configuration(config.Num, config.Shards[:], config.Groups))
					sck.ChangeConfigTo(config)
				}
			},
			Leave: func(group int) {
				if config := sck.Query().Copy(); config.Groups[persister.Tgid(group)] != nil && len(config.Groups) > 1 {
					config.LeaveBalance([]persister.Tgid{persister.Tgid(group)})
					sck.ChangeConfigTo(config)
				}
			},
			Query: func() adapter.Configuration {
				config := sck.Query()
				return configuration(config.Num, config.Shards[:], config.Groups)
			}}
	}}
`

// A service describes a solution of kvraft or shardkv.
type service struct {
	sharded, versioned bool
	sharesProcess      bool // The lab's tester runs all servers in one process, as it did until 2026.
}

// declaring returns the first file that declares a name and whose folder's name contains a word.
func (s *solution) declaring(name, word string) *sourceFile {
	for _, f := range s.files {
		if f.syntax.Scope.Lookup(name) != nil && strings.Contains(filepath.Base(filepath.Dir(f.path)), word) {
			return f
		}
	}
	return nil
}

// declaringHere is like declaring, but looks only in the folder that the user has named.
func (s *solution) declaringHere(name string) *sourceFile {
	for _, f := range s.files {
		if f.syntax.Scope.Lookup(name) != nil && filepath.Dir(f.path) == s.raftFolder {
			return f
		}
	}
	return nil
}

// controllerFolder returns the folder of shardkv's controller until 2024, or "". The folder that the
// user has named does not count, because many solutions repeat the constant there.
func (s *solution) controllerFolder() string {
	for _, f := range s.files {
		if folder := filepath.Dir(f.path); f.syntax.Scope.Lookup("NShards") != nil && folder != s.raftFolder {
			return folder
		}
	}
	return ""
}

// readService tells the lab and its edition from the declarations, because folders get renamed.
func (s *solution) readService() {
	for _, name := range []string{"shardgrp", "../kvsrv1"} { // Only the tester needs to import these.
		if folder := filepath.Join(s.raftFolder, name); exists(folder) && s.declaring("MakeShardCtrler", "") != nil {
			s.readPackage(folder)
		}
	}
	s.findTester(nil)
	s.service = &service{sharded: s.declaring("NShards", "") != nil, versioned: s.declaring("Tversion", "") != nil,
		sharesProcess: s.declaring("InitDaemon", "") == nil}
	switch {
	case s.declaringHere("MakeClerk") == nil:
		check(fmt.Errorf("%s has no function MakeClerk, so it holds neither kvraft nor shardkv", s.raftFolder))
	case s.service.sharded && s.controllerFolder() == "" || s.declaringHere("StartServerShardGrp") != nil:
		check(fmt.Errorf("%s is only a part of shardkv, so name the folder of shardkv instead", s.raftFolder))
	case !mentions(s.files, "GetState"):
		check(fmt.Errorf("%s does not use Raft, and Orrery tests only kvraft and shardkv, not kvsrv", s.raftFolder))
	}
}

// hasSpeedTest reads the course's tests if the folder still has them. Otherwise, it goes by the field
// SnapshotValid, which came with the speed test in 2021.
func (s *solution) hasSpeedTest() bool {
	tests := ""
	for _, file := range listSources(s.raftFolder, true) {
		tests += readFile(file)
	}
	if strings.Contains(tests, "func TestBasic") {
		return strings.Contains(tests, "func TestSpeed")
	}
	return mentions(s.files, "SnapshotValid")
}

func (s *solution) packageOf(name, word string) string {
	f := s.declaring(name, word)
	if f == nil {
		check(fmt.Errorf("%s neither has nor imports the lab's %s, so keep it in the lab's src folder", s.raftFolder, name))
	}
	return s.importPath(filepath.Dir(f.path))
}

func (s *solution) serviceMain() string {
	imports, glue := "", kvraft
	need := func(alias, name, word string) { imports += fmt.Sprintf("\t%s %q\n", alias, s.packageOf(name, word)) }
	if s.service.versioned {
		glue = kvraft2025
		need("rpc", "Tversion", "")
	}
	if s.service.sharded && s.service.versioned {
		const parametersIn2025 = 4
		need("controller", "MakeShardCtrler", "")
		need("shardcfg", "MakeShardConfig", "")
		need("shardgrp", "StartServerShardGrp", "")
		need("kvsrv", "StartKVServer", "kvsrv")
		added := 0
		if start, ok := s.declaring("StartKVServer", "kvsrv").syntax.Scope.Lookup("StartKVServer").Decl.(*ast.FuncDecl); ok {
			added = max(0, len(parameterTypes(start))-parametersIn2025)
		}
		glue = fmt.Sprintf(shardkv2025, strings.Repeat("nil, ", added))
	} else if s.service.sharded {
		glue = shardkv
		imports += fmt.Sprintf("\tcontroller %q\n", s.importPath(s.controllerFolder()))
	}
	raftFields := ""
	if f, extra := s.findRaftOfService(); f != nil {
		imports += fmt.Sprintf("\traft %q\n", s.importPath(filepath.Dir(f.path)))
		raftFields = fmt.Sprintf("Make: raft.Make, Extra: make([]any, %d)", extra)
	}
	return fmt.Sprintf(serviceTemplate, s.adapterPath(), s.packageOf("ClientEnd", ""), s.packageOf("MakePersister", ""),
		s.importPath(s.raftFolder), imports, s.hasSpeedTest(), s.module+"/", raftFields, glue)
}
