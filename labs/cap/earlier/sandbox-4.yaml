# Share links from version 1.2.0 replay this revision, so its commands and waits must not change.
sandbox:
  shape: race
  faults_start_race: true
  revision: 4
  intro: >-
    Three replicas store the airport gate where Alice and Bob will meet. Alice keeps changing the gate at replica 1, and Bob
    reads it at replica 3. Choose whether a partitioned replica answers or refuses.
  hint: Alice writes a new gate whenever you change a setting. Messages take 30 ms.
  strip: hide
  groups:
    - name: replicas
      protocol: cap
      count: 3
      roles: [{name: replica 1}, {name: replica 2}, {name: replica 3}]
      settings: [mode=always, timeout_ms=500, retry_ms=800]
      peers: [replicas, alice, bob]
    - name: alice
      protocol: caller
      count: 1
      roles: [{name: Alice, label: Al}]
      settings: [name=Alice, every_ms=0, timeout_ms=1200, nodes=n1]
      peers: [replicas, alice, bob]
    - name: bob
      protocol: caller
      count: 1
      roles: [{name: Bob, label: Bob}]
      settings: [name=Bob, every_ms=0, timeout_ms=1200, nodes=n3]
      peers: [replicas, alice, bob]
  breaks: [history/linearizable, cap/available]
  controls:
    - {kind: command, title: Read here as Bob, group: replicas, line: do n5 ask NODE GET x}
    - {kind: command, title: Write “cafe” here as Bob, group: replicas, line: do n5 ask NODE SET x cafe}
  show: [guarantees, recent]
  prepare:
    - wait_ms: 300
    - {do: do n4 ask n1 SET x gate0, until: [{event: cap.Kept, count: 3}], within_ms: 1500, optional: true}
    - {do: [do n5 ask n3 GET x, link all all --delay 30ms], wait_ms: 200}
  dials:
    # A replica reads its mode only when it starts.
    - as: design
      label: Design
      choices:
        - {label: Answer (AP), value: always, do: [set n1-n3 mode=always, restart n1-n3]}
        - {label: Refuse (CP), value: sure, do: [set n1-n3 mode=sure, restart n1-n3]}
    - as: isolated
      label: Cut off
      choices:
        - {label: None, value: 0, do: link all all --no-cut}
        - {label: Replica 1, value: 1, do: "cut n1/n2,n3"}
        - {label: Replica 2, value: 2, do: "cut n2/n1,n3"}
        - {label: Replica 3, value: 3, do: "cut n3/n1,n2"}
  actions:
    - name: write
      label: Alice writes, then Bob reads
      setup:
        # CP must not inherit a write that AP acknowledged on one replica only.
        - {if: "{changed} = 1 and {design} = 2 and {isolated} = 1", do: link all all --no-cut, wait_ms: 900}
        - {if: "{isolated} = 1", do: ["cut n1/n2,n3", link n2 n3 --no-cut]}
        - {if: "{isolated} = 2", do: link n1 n3 --no-cut}
        - {if: "{isolated} = 3", do: link n1 n2 --no-cut}
        - {if: "{changed} = 1", wait_ms: 300} # The replicas reconnect.
      steps:
        - do: do n4 ask n1 SET x gate$attempt
          until: [{event: caller.Told value=gate$attempt node=n4, as: wrote}]
          within_ms: 1500
          optional: true
        - do: do n5 ask n3 GET x
          until:
            - {event: caller.Asks node=n5, catch: "request = number"}
            - {event: caller.Told node=n5 number=$request, as: read}
          within_ms: 1500
          optional: true
      hold: read
      readings:
        - {as: writes, measure: "count event='caller.Asks saves=true'"}
        - {as: served, measure: "count event='cap.Answered node=n3'"}
        - {as: refused, measure: "count event='cap.Refused node=n3'"}
        - {as: reached_2, measure: "count event='receive node=n2'"}
        - {as: old, measure: "count event='caller.Told node=n5 number=$request outcome=answered value!=gate$attempt'"}
      # An outcome is 0 for an answer, 1 for an error and 2 for a timeout.
      explains: "{writes} = 1 and {wrote.outcome} >= 0 and {read.outcome} >= 0"
      found:
        - {if: "{wrote.outcome} = 2 or {read.outcome} = 2", say: A client got no answer from its replica}
        - {if: "{wrote.outcome} = 1 or {read.outcome} = 1", say: CP gave up availability to stay consistent}
        - {if: "{old} = 1", say: "AP stayed available, but Bob got a stale read"}
        - Bob read the new value
      tell:
        - {of: wrote, at: alice, if: "{wrote.outcome} = 0 and {design} = 1", say: "Replica 1 acknowledged “{wrote.value}” without waiting for the other replicas."}
        - {at: alice, if: "{wrote.outcome} = 0 and {design} = 2", say: "Replica 1 acknowledged “{wrote.value}” once a [quorum] of two replicas had stored it."}
        - {at: alice, if: "{wrote.outcome} = 1", say: "Replica 1 could not reach a [quorum], so Alice's write got an error."}
        - {of: served, if: "{read.outcome} = 0 and {design} = 1", say: "Replica 3 answered from its own state, without asking the others."}
        - {if: "{read.outcome} = 0 and {design} = 2", say: "Replica 3 first asked the others for the latest value. One reply completes a [quorum], but costs a round trip."}
        - {of: refused, if: "{read.outcome} = 1", say: "Replica 3 could not reach a [quorum] to rule out a newer write."}
        - {of: read, at: bob, if: "{read.outcome} = 1", say: "Bob got an error instead of a [stale read]."}
        - {at: bob, if: "{wrote.outcome} = 0 and {old} = 1", say: "The update had not arrived, so Bob got “{read.value}”. This is a [stale read]."}
        - {at: bob, if: "{read.outcome} = 0 and {old} = 0 or {wrote.outcome} > 0 and {old} = 1", say: "Bob got “{read.value}” after {read.took_ns}."}
        - {at: replica-b, if: "{design} = 2 and {isolated} = 2 and {read.outcome} = 0", say: "Replica 2 would refuse any request, so CP is [available] only on the majority side."}
        - {at: partition, if: "{wrote.outcome} = 2 or {read.outcome} = 2", say: "A request timed out. Neither AP nor CP can help a client whose own replica is down, slow or out of reach."}
      row: [{if: "{isolated} = 0", say: "{design}"}, "{design}, {isolated} cut off"]
  results:
    - {title: Alice's write, say: [{if: "{wrote.outcome} = 0", say: "{wrote.took_ns}"}, failed]}
    - title: Bob's read
      say:
        - {if: "{wrote.outcome} = 0 and {old} = 1 and {writes} = 1", say: "{read.took_ns}, stale"}
        - {if: "{read.outcome} = 0", say: "{read.took_ns}"}
        - failed
  experiments:
    - {goal: Give Bob a stale read., reached: "{wrote.outcome} = 0 and {old} = 1 and {writes} = 1", show_me: isolated=3}
    - goal: Prevent the stale read while a partition separates Alice from Bob.
      reached: "{wrote.outcome} = 0 and {read.outcome} = 1 or {wrote.outcome} = 1 and {read.outcome} = 0"
      show_me: design=sure isolated=3
    - goal: Find a partition in which CP still serves both Alice and Bob.
      reached: "{design} = 2 and {wrote.outcome} = 0 and {read.outcome} = 0 and {reached_2} = 0 and {nodes_down} = 0"
      show_me: design=sure isolated=2
