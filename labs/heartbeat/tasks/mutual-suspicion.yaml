title: Two servers suspect each other
promise: Make two healthy servers suspect each other while a third node trusts both.

groups:
  - protocol: heartbeat
    count: 3
    roles: [{name: server A}, {name: server B}, {name: server C}]
    settings: [interval_ms=100, detector=fixed, timeout_ms=1000, dead_after_ms=3600000]

controls:
  - {kind: kill, title: Kill}
  - {kind: pause, title: Pause}
  - {kind: command, title: Cut the link from NODE to, line: link NODE VALUE --cut, choices: [n1, n2, n3]}
  - {kind: heal, title: Heal}

task:
  kind: cause
  revision: 1
  variants: ["a=1, b=2, witness=3", "a=1, b=3, witness=2", "a=2, b=3, witness=1"]
  goal: Make $n$a and $n$b suspect each other, while $n$witness never suspects either of them. All three servers must be running.
  prepare:
    - until: [{event: move machine=peer to=trusted, count: 6}]
  hold_ms: 1000
  conditions:
    - text: $N$a suspects $n$b
      until: [{event: move machine=peer node=n$a of=$b to=suspected}]
      unless: [move machine=peer node=n$a of=$b to=trusted, exit node=n$a]
      missing: $N$a does not suspect $n$b at the moment.
    - text: $N$b suspects $n$a
      until: [{event: move machine=peer node=n$b of=$a to=suspected}]
      unless: [move machine=peer node=n$b of=$a to=trusted, exit node=n$b]
      missing: $N$b does not suspect $n$a at the moment.
    - text: $N$witness suspects nobody
      unless: move machine=peer node=n$witness to=suspected
      failed: $N$witness suspected a server.
    - text: All three servers are running
      running: [n1, n2, n3]
    - text: No detector is reconfigured, and $n$witness is never killed
      since: 1
      unless: [operator command.set, exit node=n$witness]
      failed: You changed a setting or killed $n$witness, so the three detectors can no longer be compared.
  hints:
    - Nothing has to be wrong with either server. What else can stop a heartbeat?
    - A link can fail while both of its ends keep running. Only one link has to fail here.
    - Click the link between $n$a and $n$b, and choose Cut.
  lesson: >-
    A failure detector reports only what its own node can hear. When a single link fails, healthy nodes
    disagree about which nodes are alive, so a single suspicion should not trigger a failover.
  essential: '^(cut|link|hold)'
  solution:
    steps: [{do: cut n$a n$b}]
  mistakes:
    - {title: Killing a server, steps: [{do: kill n$a}]}
    - {title: Cutting all of a server's links, steps: [{do: "cut n$a/n$b,n$witness"}]}
    - title: Killing two servers while the third is paused
      steps: [{do: kill n$witness}, {do: pause n$a, wait_ms: 2000}, {do: kill n$b}, {do: resume n$a}]
    - title: Pausing the servers in turn
      steps: [{do: pause n$witness}, {do: pause n$a, wait_ms: 2000}, {do: pause n$b}, {do: link n$a all --cut}, {do: resume n$a}]
