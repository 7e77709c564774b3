package adapter

// Random faults seldom exploit a broken rule of figure 2, so one scenario stages the schedules that
// do. It runs whether or not there was a warning, because warnings depend on the names of variables.

import (
	"bufio"
	"encoding/json"
	"fmt"
	"runtime"
	"strings"
)

// clusterNode is the name of the only node in such a test, as in observer/check/try_traits.h.
const clusterNode = "cluster"

// Election timers may upset a schedule, so it gets several attempts.
const stagingAttempts = 6

type schedule struct {
	name, rule string
	play       func(*cluster) error // An error says why the schedule could not be played to its end.
	optional   bool                 // The design of a correct Raft may rule out this variation.
}

var (
	staging, stagingDone bool
	schedulesPlayed      int
	unstaged             string // Why the first schedule that could not be played went astray.
)

// The fields of the configure request that select the schedules.
type stagingOptions struct {
	Crashes       bool
	InformedVoter bool `json:"informed_voter"` // It is false in recordings from before edition 12.
}

// A schedule with a crash comes after the same one without it, so that saving is blamed only if it matters.
func listSchedules(options stagingOptions) []schedule {
	const rival, forgotten = "a rival candidate", "a crash after a vote"
	all := []schedule{
		{rival, voteRule, rivalry{}.play, false},
		{rival, voteRule, rivalry{asksRival: true}.play, true},
		{rival, voteRule, rivalry{heartbeat: true}.play, false},
		{rival, voteRule, rivalry{heartbeat: true, waits: true}.play, true},
	}
	if options.InformedVoter {
		all = append(all, schedule{rival, recordingRule, rivalry{informed: true}.play, false})
	}
	if options.Crashes {
		all = append(all,
			schedule{forgotten, savingRule, rivalry{crash: true}.play, false},
			schedule{forgotten, savingRule, rivalry{crash: true, informed: true}.play, false},
			schedule{forgotten, savingRule, rivalry{crash: true, waits: true}.play, true},
			schedule{forgotten, voteRule + " " + savingRule, rivalry{crash: true, heartbeat: true}.play, false})
	}
	if currentPart == elections {
		return all
	}
	all = append(all,
		schedule{"a late heartbeat", truncationRule, lateRequest{}.play, false},
		schedule{"a late request", truncationRule, lateRequest{hasEntry: true}.play, false},
		schedule{"figure 8", commitRule, figure8{backlog: 1}.play, false},
		schedule{"figure 8", commitRule, figure8{backlog: 110}.play, true})
	if options.Crashes {
		all = append(all,
			schedule{"a follower's crash after a commit", savedLogRule, lostEntry{}.play, false},
			schedule{"a leader's crash after a commit", savedLogRule, lostEntry{restartsLeader: true}.play, false})
	}
	return all
}

func (s schedule) stage() (err error) {
	for attempt := 0; attempt < stagingAttempts && !violated; attempt++ {
		c := newCluster(s.rule)
		err = s.play(c)
		for _, server := range c.servers {
			server.crash()
		}
		if err == nil || violated {
			break
		}
		c.step("The schedule ended early, because %v.", err)
	}
	return err
}

// abandonStaging takes the place of refuse, because the Raft of a key/value lab may have another interface.
func abandonStaging(reason string) {
	stagingDone, unstaged = true, "Orrery could not start your Raft by itself. "+strings.TrimSuffix(reason, ".")
	runtime.Goexit()
}

func stageSchedules(options stagingOptions) {
	if lab.Make == nil {
		abandonStaging("Its Make function has other parameters than the lab's.")
	}
	for _, s := range listSchedules(options) {
		if err := s.stage(); err == nil {
			schedulesPlayed++
		} else if !s.optional && unstaged == "" {
			unstaged = fmt.Sprintf("Orrery could not stage %s, because %v", s.name, err)
		}
	}
	stagingDone = true
}

// runCluster handles the input of the node that runs the staged schedules.
func runCluster(input *bufio.Reader, greeting message) {
	names, calm = greeting.Body.Names, true
	answer(greeting, object{})
	for options := (stagingOptions{}); ; {
		line, err := input.ReadBytes('\n')
		if err != nil {
			return
		}
		var m struct {
			Src  string
			Body struct {
				body
				stagingOptions
			}
		}
		if err := json.Unmarshal(line, &m); err != nil {
			refuse("The adapter cannot read a message (%v). Use 'orrery try mit-raft'.", err)
		}
		reply := object{}
		switch m.Body.Type {
		case "configure":
			currentPart, options = m.Body.Part, m.Body.stagingOptions
		case "agree":
			if !staging {
				staging = true
				go stageSchedules(options)
			}
			reply = object{"done": stagingDone, "played": schedulesPlayed, "unstaged": unstaged}
		default:
			refuse("The staged scenario cannot answer a %s request.", m.Body.Type)
		}
		answer(message{m.Src, m.Body.body}, reply)
	}
}
