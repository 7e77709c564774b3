# Share links from versions 1.3.0 to 1.5.0 replay this revision, in which the last experiment has no limit on ring entries.
sandbox:
  shape: recovery
  revision: 6
  intro: Five servers share 400 keys. Remove a server, and watch how many keys move and where they go.
  hint: Use a server's menu to remove it from the cluster. The controls below start over with all five.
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
      - {until: [{event: hashing.Follows node=n1, after: asked, as: announced, catch: "version = ring.number"}], within_ms: 300, waits_for: server A to announce the change}
      - {pace: 0.025, until: [{event: hashing.Settled number=$version, count: 5, after: announced}], within_ms: 120, optional: true}
      - {pace: 0.25, until: [{event: hashing.Settled number=$version, count: 5, after: announced, as: settled}], within_ms: 2000, waits_for: every server to finish the handoff}
    readings:
      - {as: moved, measure: moved, from: announced}
      - {as: heirs, measure: heirs of=n$server, from: announced}
      - {as: fullest, measure: fullest, to: settled}
      - {as: emptiest, measure: emptiest, to: settled}
      - {as: entries, measure: ring-entries, to: settled}
      - {as: orders, measure: "count event='order node=n3'"}
    explains: "{disturbed} = 0 or {tried.ring.number} > 0 and {orders} = 0"
    found:
      - {if: "{disturbed} = 1", say: Server C cannot hand over its keys}
      - {if: "{fullest} > 0 and {algorithm} = 2 and {announced.left} > 0", say: "Only the {moved} keys on {server} moved"}
      - {if: "{fullest} > 0", say: "{moved} of the 400 keys moved"}
      - {if: "{version} > 0", say: The cluster is rebalancing}
      - Server A has to announce the change
    tell:
      - {at: moves, if: "{disturbed} = 1", say: "Server C is not running, and its keys have no other replica. Removing it now would lose them, so repair it first."}
      - {at: moves, if: "{disturbed} = 1", say: "A cache would drop the server anyway, because the new owners can reload the lost keys from a database."}
      - {of: asked, at: departed, if: "{algorithm} = 1 and {version} > 0", say: "The number of servers changes, so [hash mod N] divides by a new N."}
      - {of: asked, at: departed, if: "{algorithm} = 2 and {announced.left} > 0", say: "The server gives up {points|position|positions} on the [hash ring]."}
      - {of: asked, at: departed, if: "{algorithm} = 2 and {announced.joined} > 0", say: "The server takes {points|position|positions} on the [hash ring]. Keys move only to this server."}
      - {of: moved, at: moves, if: "{moved} > 0 and {algorithm} = 1", say: "Most keys get a new remainder, so they move even between the servers that stay."}
      - {of: moved, at: moves, if: "{heirs} > 0 and {algorithm} = 2 and {points} = 1", say: "All of its keys go to its [successor], the next server clockwise."}
      - {of: moved, at: moves, if: "{heirs} > 0 and {algorithm} = 2 and {points} > 1", say: "Each [virtual node] passes its keys to its [successor]. The positions are random, and here the keys go to {heirs|server|servers}."}
      - {of: settled, at: bars, if: "{fullest} > 0", say: "The fullest server holds {fullest} keys, and the emptiest holds {emptiest}."}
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
        - {do: do n3 leave, until: [{event: order, as: asked, catch: "server = node"}], within_ms: 300, optional: true}
        - {if: "{nodes_down} > 0", until: [{event: hashing.Follows ring.number>0, after: run, as: tried}]} # The captions wait for this name.
        - if: "{server} > 0"
          until: [{event: hashing.Follows left=3 node=n1, after: asked, as: announced, catch: "version = ring.number"}]
          within_ms: 300
          waits_for: server A to announce the change
        - {if: "{server} > 0", pace: 0.025, until: [{event: hashing.Settled number=$version, count: 5, after: announced}], within_ms: 120, optional: true}
        - if: "{server} > 0"
          pace: 0.25
          until: [{event: hashing.Settled number=$version, count: 5, after: announced, as: settled}]
          within_ms: 2000
          waits_for: every server to finish the handoff
    - {name: change, label: Remove a server, same_as: do NODE leave}
    - {name: join, label: Add a server, same_as: do NODE join}
  results:
    - {title: Keys moved, better: lower, noise: 20, say: [{if: "{fullest} > 0", say: "{moved}"}]}
    - {title: Fullest server, better: lower, say: "{fullest}"}
    - {title: Ring entries, better: lower, say: "{entries}"}
  experiments:
    - name: modulo
      title: Remove a server under hash mod N
      goal: Remove a server under hash mod N. How many keys have to move?
      reached: "{announced.left} > 0 and {algorithm} = 1 and {fullest} > 0"
      show_me: remove
    - name: ring
      title: Move only one server’s keys
      goal: Remove a server so that only its own keys move.
      reached: "{announced.left} > 0 and {algorithm} = 2 and {fullest} > 0"
      show_me: algorithm=ring
    - name: balance
      title: Keep the load balanced
      goal: Remove a server from the ring, and leave no server with more than 115 keys.
      reached: "{announced.left} > 0 and {algorithm} = 2 and {points} > 1 and {fullest} <= 115"
      show_me: algorithm=ring points=30
