title: Two servers suspect each other
promise: Make two healthy servers suspect each other while a third node trusts both.

groups:
  - protocol: heartbeat
    count: 3
    settings: [interval_ms=100, detector=fixed, timeout_ms=1000, dead_after_ms=3600000]

controls:
  - {kind: kill, title: Kill}
  - {kind: pause, title: Pause}
  - {kind: command, title: Cut the link from NODE to, line: link NODE VALUE --cut, choices: [n1, n2, n3]}
  - {kind: heal, title: Heal}

task:
  kind: cause
  variants: ["a=1, b=2, witness=3", "a=1, b=3, witness=2", "a=2, b=3, witness=1"]
  goal: Make n$a and n$b suspect each other, while n$witness never suspects either of them.
  prepare:
    - until: [{event: move machine=peer to=trusted, count: 6}]
  hold_ms: 1000
  conditions:
    - text: n$a suspects n$b
      until: [{event: move machine=peer node=n$a of=$b to=suspected}]
      unless: move machine=peer node=n$a of=$b to=trusted
      missing: n$a still receives heartbeats from n$b.
    - text: n$b suspects n$a
      until: [{event: move machine=peer node=n$b of=$a to=suspected}]
      unless: move machine=peer node=n$b of=$a to=trusted
      missing: n$b still receives heartbeats from n$a.
    - text: n$witness suspects nobody
      unless: move machine=peer node=n$witness to=suspected
      failed: n$witness stopped receiving heartbeats too.
  hints:
    - Nothing has to be wrong with either server. What else can stop a heartbeat?
    - A link can fail while both of its ends keep running. Only one link has to fail here.
    - Select n$a and cut its link to n$b. The command for this is cut n$a n$b.
  lesson: >-
    A failure detector reports only what its own node can hear. When a single link fails, healthy nodes
    disagree about which nodes are alive, so a single suspicion should not trigger a failover.
  solution:
    steps: [{do: cut n$a n$b}]
  mistakes:
    - {title: Killing a server, steps: [{do: kill n$a}]}
    - {title: Cutting all of a server's links, steps: [{do: "cut n$a/n$b,n$witness"}]}
