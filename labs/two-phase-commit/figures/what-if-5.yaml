# Links store plans for this figure, so a released version of it must not change.
editable:
  lanes:
    - {node: 4, name: "Amy's bank", label: "Amy's bank"}
    - {node: 5, name: "Eve's bank", label: "Eve's bank"}
    - {node: 1, name: the coordinator, label: Coordinator}
    - {node: 3, name: "Joe's bank", label: "Joe's bank"}
    - {node: 2, name: "Sam's bank", label: "Sam's bank"}
  # The coordinator's messages leave one at a time, so four banks need longer timeouts than two.
  settings: ["accounts=Amy:100 Eve:100 Joe:100 Sam:100", prepare_timeout_ms=400, vote_timeout_ms=450]
  lead_in: [{at_ms: -700, do: do n1 ask GET Amy}, {at_ms: -700, do: do n4 ask GET Amy}]
  span_ms: 1800
  latest_ms: 1500
  outage_ms: 300
  requests:
    - {label: Amy pays the others $20 each, client: Amy, node: 1, at_ms: 60,
       ask: [MULTI, DECRBY Amy 60, INCRBY Eve 20, INCRBY Joe 20, INCRBY Sam 20, EXEC]}
    - {label: Joe pays Eve $50, client: Joe, node: 1, at_ms: 1000, spare: true, ask: [MULTI, DECRBY Joe 50, INCRBY Eve 50, EXEC]}
    - {label: Amy pays Joe $150, client: Amy, node: 1, at_ms: 1000, spare: true, ask: [MULTI, DECRBY Amy 150, INCRBY Joe 150, EXEC]}
    - {label: An auditor reads all accounts, client: the auditor, node: 1, at_ms: 1000, spare: true, ask: [MGET Amy Eve Joe Sam]}
    - {label: Amy withdraws $90, client: Amy, node: 4, at_ms: 600, spare: true, ask: [DECRBY Amy 90]}
  offers: [move, restart, crash, pause, cut, isolate, lose, delay, request, add-request, map]
  shows: [locks, blocking, records]
  rules:
    - say: A bank sends YES ___.
      choices:
        - {say: after its disk write}
        - {say: during its disk write, flaws: [vote-before-log], wrong: true}
        - {say: from memory, flaws: [forget-vote], wrong: true}
    - say: The coordinator sends COMMIT ___.
      choices:
        - {say: after its disk write}
        - {say: during its disk write, flaws: [tell-before-log], wrong: true}
        - {say: from memory, flaws: [forget-decision], wrong: true}
        - {say: without asking for votes, flaws: [skip-vote], wrong: true}
    - say: A bank still in doubt 450 ms after PREPARE ___.
      choices:
        - {say: keeps asking}
        - {say: aborts on its own, flaws: [abort-alone], wrong: true}
        - {say: commits on its own, flaws: [commit-alone], wrong: true}
        - {say: waits in silence, flaws: [never-ask], wrong: true}
    - say: The protocol is ___.
      choices:
        - {say: presumed abort}
        - {say: basic two-phase commit, settings: [variant=basic]}
        - {say: presumed commit, settings: [variant=presumed-commit]}
  attack: {faults: [crash, quick-crash, lose, cut], most: 1}
