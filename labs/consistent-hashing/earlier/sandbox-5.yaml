# Share links from version 1.2.0 replay this revision, so its commands and waits must not change.
sandbox:
  shape: recovery
  revision: 5
  intro: Five servers share 400 keys. Remove a server, and watch how many keys move and where they go.
  hint: Use a server's menu to remove it from the cluster. The controls below bring back all five.
  strip: hide
  groups:
    - name: servers
      protocol: hashing
      count: 5
      roles: [{name: server A}, {name: server B}, {name: server C}, {name: server D}, {name: server E}]
      # A round trip on a slow link takes 1 s. Requests must wait longer, and so must a handoff (five retry intervals).
      settings: [algorithm=remainder, virtual_nodes=1, again_ms=300, timeout_ms=1500]
  invariants:
    - {text: No key is lost, checker: hashing, invariant: lost}
  controls:
    - {kind: command, title: Read a key, line: "do n1 ask GET photo:14"}
    - {kind: command, title: Remove from the cluster, line: do NODE leave}
    - {kind: command, title: Add back to the cluster, line: do NODE join}
    - {kind: command, title: "Read photo:14 via this server", line: "do NODE ask GET photo:14"}
  prepare:
    - until:
        - {event: hashing.Follows ring.number>0, count: 5, after: run, then: do n1 fill photo 400}
        - {event: hashing.Answered verb=set, count: 400}
      within_ms: 30000
    - {pace: 0.25, do: link all all --delay 20ms}
  dials:
    - {as: algorithm, label: Algorithm, choices: [{label: Hash mod N, value: remainder}, {label: Hash ring, value: ring}]}
    - as: points
      label: Virtual nodes
      if: "{algorithm} = 2"
      choices: [{label: "1", value: 1}, {label: "3", value: 3}, {label: "10", value: 10}, {label: "30", value: 30}, {label: "100", value: 100}]
      do: set all algorithm=$algorithm virtual_nodes=$points
  common:
    manual: true # A setting rearranges the whole cluster, so that the learner can study it first.
    restore: {pace: 0.25, do: do all join}
    steps:
      - {pace: 0.1, until: [{event: order, as: asked, catch: "server = node"}], within_ms: 300}
      - {until: [{event: hashing.Follows node=n1, after: asked, as: announced, catch: "version = ring.number"}], within_ms: 300}
      - {pace: 0.025, until: [{event: hashing.Settled number=$version, count: 5, after: announced}], within_ms: 120, optional: true}
      - {pace: 0.25, until: [{event: hashing.Settled number=$version, count: 5, after: announced, as: settled}], within_ms: 2000}
    readings:
      - {as: moved, measure: moved, from: announced}
      - {as: heirs, measure: heirs of=n$server, from: announced}
      - {as: fullest, measure: fullest, to: settled}
      - {as: emptiest, measure: emptiest, to: settled}
      - {as: entries, measure: ring-entries, to: settled}
    found:
      - {if: "{fullest} > 115 and {algorithm} = 2 and {announced.left} > 0", say: "Only {moved} keys moved, but one server now holds {fullest}"}
      - {if: "{fullest} > 0 and {algorithm} = 2 and {announced.left} > 0", say: "Only the {moved} keys on {server} moved"}
      - {if: "{fullest} > 0", say: "{moved} of the 400 keys moved"}
      - {if: "{version} > 0", say: The cluster is rebalancing}
      - Server A has to announce the change
    tell:
      - {of: asked, at: departed, if: "{algorithm} = 1 and {version} > 0", say: "The number of servers changes, so [hash mod N] divides by a new N."}
      - {of: asked, at: departed, if: "{algorithm} = 2 and {announced.left} > 0", say: "The server gives up {points|position|positions} on the [hash ring]."}
      - {of: asked, at: departed, if: "{algorithm} = 2 and {announced.joined} > 0", say: "The server takes {points|position|positions} on the [hash ring]. Keys move only to this server."}
      - {of: moved, at: moves, if: "{moved} > 0 and {algorithm} = 1", say: "Most keys get a new remainder, so they move even between the servers that stay."}
      - {of: moved, at: moves, if: "{heirs} > 0 and {algorithm} = 2 and {points} = 1", say: "All of its keys go to its [successor], the next server clockwise."}
      - {of: moved, at: moves, if: "{heirs} > 0 and {algorithm} = 2 and {points} > 1", say: "Each [virtual node] has its own [successor], so the keys go to {heirs|server|servers}."}
      - {of: settled, at: bars, if: "{fullest} > 0", say: "The fullest server now holds {fullest} keys, and the emptiest holds {emptiest}."}
    row:
      - {if: "{algorithm} = 1 and {announced.joined} > 0", say: "Mod N, {server} added"}
      - {if: "{announced.joined} > 0", say: "Ring × {points}, {server} added"}
      - {if: "{algorithm} = 1 and {announced.left} > 0", say: "Mod N, {server} removed"}
      - {if: "{announced.left} > 0", say: "Ring × {points}, {server} removed"}
    stalled: No handoff finished. A handoff needs a change of membership, and every server must take part.
  actions:
    - name: remove
      label: Remove server C
      # The earlier handoffs finish first.
      setup:
        - {pace: 1, do: link all all --delay 0ms}
        - {wait_ms: 400}
        - {pace: 0.1, do: link all all --delay 20ms, wait_ms: 55}
      steps:
        - {do: do n3 leave, until: [{event: order, as: asked, catch: "server = node"}]}
        - {until: [{event: hashing.Follows left=3 node=n1, after: asked, as: announced, catch: "version = ring.number"}], within_ms: 300}
        - {pace: 0.025, until: [{event: hashing.Settled number=$version, count: 5, after: announced}], within_ms: 120, optional: true}
        - {pace: 0.25, until: [{event: hashing.Settled number=$version, count: 5, after: announced, as: settled}], within_ms: 2000}
    - {name: change, label: Remove a server, same_as: do NODE leave}
    - {name: join, label: Add a server, same_as: do NODE join}
  results:
    - {title: Keys moved, better: lower, noise: 20, say: [{if: "{fullest} > 0", say: "{moved}"}]}
    - {title: Fullest server, better: lower, say: "{fullest}"}
    - {title: Ring entries, better: lower, say: "{entries}"}
  experiments:
    - {goal: Remove a server under hash mod N. How many keys have to move?, reached: "{announced.left} > 0 and {algorithm} = 1 and {fullest} > 0", show_me: remove}
    - {goal: Remove a server so that only its own keys move., reached: "{announced.left} > 0 and {algorithm} = 2 and {fullest} > 0", show_me: algorithm=ring}
    - goal: Do that again, but leave no server with more than 115 keys.
      reached: "{announced.left} > 0 and {algorithm} = 2 and {points} > 1 and {fullest} <= 115"
      show_me: algorithm=ring points=30
