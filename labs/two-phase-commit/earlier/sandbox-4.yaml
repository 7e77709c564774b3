# Share links from version 1.2.0 replay this revision, so its commands and waits must not change.
sandbox:
  shape: recovery
  revision: 4
  intro: >-
    Amy pays Bob and Cleo, and all three databases must agree. Cleo's database has a slow disk, so its vote takes 400 ms to arrive.
    Choose how long the coordinator waits and when it crashes.
  hint: A payment runs in slow motion, so you can interfere with it.
  strip: hide
  groups:
    - name: bank
      protocol: twopc
      count: 4
      roles:
        - {name: the coordinator, label: Co}
        - {name: "Amy's DB", label: A}
        - {name: "Bob's DB", label: B}
        - {name: "Cleo's DB", label: C}
      settings: ["accounts=Amy:900 Bob:100 Cleo:100", inquiry_ms=650, idle_ms=3000]
      peers: [bank, clients]
    - name: clients
      protocol: teller
      count: 1
      roles: [{name: the client, label: App}]
      settings: [every_ms=0, think_ms=0, timeout_ms=5000]
      peers: [bank, clients]
  invariants:
    - {text: All participants of a transaction reach the same outcome, checker: twopc, invariant: alike}
  controls:
    - {kind: command, title: Slow down its disk, line: disk NODE --slow 1500ms, group: bank}
    - {kind: command, title: Vote no next time, line: do NODE veto, group: bank}
  prepare: {do: [link all all --delay 100ms, link n1 n5 --delay 0ms, disk n4 --slow 200ms]}
  dials:
    - as: timeout
      label: Vote timeout
      start: 600
      choices: [{label: 300 ms, value: 300}, {label: 600 ms, value: 600}]
      do: set n1-n4 vote_timeout_ms=$timeout
    - as: crash
      label: Crash point
      choices: [{label: None, value: never}, {label: Before deciding, value: before}, {label: After deciding, value: after}]
  actions:
    - name: pay
      label: Pay
      manual: true
      same_as: do n5 pay Amy Bob=20 Cleo=10
      setup:
        - do: [link n1 n5 --delay 0ms, disk n4 --slow 200ms]
        - {if: "{crash} = 2", do: break n1 --at 'receive Vote' --then kill}
        - {if: "{crash} = 3", do: break n1 --at twopc.Decided --then kill}
      steps:
        - pace: 0.6
          do: do n5 pay Amy Bob=20 Cleo=10
          until:
            - {event: teller.Begins, as: begun}
            - {event: twopc.Began node=1, catch: "txn = transaction"}
            - {event: twopc.Locked transaction=$txn, count: 3}
          within_ms: 800
          optional: true
        - {if: "{txn} > 0", pace: 0.125, until: [{event: twopc.Finished transaction=$txn, count: 3, after: begun}], within_ms: 620, optional: true}
        # Time passes faster while the coordinator is down, and slows again for its answer.
        - {if: "{txn} > 0", until: [{event: exit node=1, after: begun, as: died}], within_ms: 20, optional: true}
        - if: "{died.node} = 1"
          pace: 0.5
          until: [{event: twopc.Recovered node=1, after: died}]
          learner_does: restart n1
          within_ms: 2500
        - {if: "{died.node} = 1", pace: 0.1, until: [{event: twopc.Finished transaction=$txn, count: 3, after: begun}], within_ms: 120, optional: true}
        - if: "{txn} > 0"
          pace: 0.3
          until: [{event: twopc.Finished transaction=$txn, count: 3, after: begun}]
          learner_does: resume all
          optional: true
        - {pace: 1}
      # An interrupted payment is hurried to its end, so that the next one finds no locks.
      restore:
        - {pace: 1}
        - {if: "{crash} > 1", do: break n1 --clear}
        - {if: "{finished} < 3", do: [link all all --delay 0ms, disk n4 --slow 0ms]}
        - {if: "{crashed} > {restarted}", do: restart n1, until: [{event: twopc.Recovered node=1}], within_ms: 1000}
        - if: "{finished} < 3"
          until: [{event: teller.Ends, after: begun}, {event: twopc.Finished transaction=$txn, count_from: locks, after: begun}]
          within_ms: 1200
        - {if: "{finished} < 3", do: link all all --delay 100ms}
      readings:
        - {as: crashed, measure: "count event='exit node=1'"}
        - {as: halted, measure: "count event='halt node=1'"} # A breakpoint hides the event that it matches.
        - {as: restarted, measure: "count event='twopc.Recovered node=1'"}
        - {as: resumes, measure: "count event='operator command.resume.nodes>0'"}
        - {as: exits, measure: "count event='exit'"}
        - {as: locks, measure: "count event='twopc.Locked transaction=$txn'"}
        - {as: promised, measure: "count event='twopc.Voted transaction=$txn vote=YES'"}
        - {as: logged, measure: "count event='twopc.Logging node=1 transaction=$txn record=COMMIT'"}
        - {as: aborted, measure: "count event='twopc.Decided transaction=$txn outcome=ABORTED'"}
        - {as: late, measure: "count event='twopc.Decided transaction=$txn why=NO_VOTE'"}
        - {as: vetoed, measure: "count event='twopc.Decided transaction=$txn why=VOTED_NO'"}
        - {as: unreachable, measure: "count event='twopc.Decided transaction=$txn why=WORK_FAILED'"}
        - {as: inquiries, measure: "count event='send Question transaction=$txn'"}
        - {as: finished, measure: "count event='twopc.Finished transaction=$txn'"}
        - {as: applied, measure: "count event='twopc.Finished transaction=$txn outcome=COMMITTED'"}
        - {as: unlocked, measure: "count event='twopc.Finished node=2 transaction=$txn'"}
      explains: "{disturbed} = 0 or {promised} > 0 and {unreachable} = 0"
      found:
        - {if: "{applied} >= 3", say: All three databases committed}
        - {if: "{finished} > 0 and {finished} >= {locks} or {finished} >= 3", say: "The payment aborted, so no money moved"}
        - {if: "{crashed} > {restarted} and {promised} > {finished} or {inquiries} > 0 and {finished} = 0 and {restarted} = 0", say: The databases are blocked}
        - {if: "{finished} > 0 and {disturbed} = 1", say: A database has not learned the outcome yet}
        - The payment is in progress
      tell:
        - {of: promised, if: "{promised} > 0", say: "A database that votes yes promises to commit if asked. While it is [in doubt], it keeps its lock."}
        - {of: vetoed, at: record, if: "{vetoed} > 0", say: "One database voted no, so the [coordinator] decided to [abort]."}
        - {of: late, at: record, if: "{late} > 0 and {disturbed} = 0", say: "A slow disk delayed the vote from Cleo's DB beyond {timeout}, so the [coordinator] decided to [abort]."}
        - {of: late, at: record, if: "{late} > 0 and {disturbed} = 1 or {crash} = 3 and {halted} > 0 and {logged} = 0", say: "The [coordinator] did not get three yes votes within {timeout}, so it decided to [abort]."}
        - {of: logged, at: record, if: "{logged} > 0", say: "All three voted yes, so the [coordinator] logged COMMIT. This is the [commit point]."}
        - {of: crashed, at: coordinator, if: "{crashed} > 0", say: "The coordinator crashed. A database in doubt cannot safely guess the decision, so it must wait."}
        - {of: restarted, at: record, if: "{restarted} > 0 and {logged} > 0", say: "The restarted coordinator found COMMIT in its log, and sent it to the databases."}
        - {at: record, if: "{restarted} > 0 and {logged} = 0", say: "The restarted coordinator has no COMMIT in its log, so it answers ABORT. This rule is called presumed abort."}
        - {of: finished, if: "{crashed} = 0 and {finished} > 0", say: "Each database unlocks its account when it learns the outcome."}
      row: [{if: "{crashed} > 0 and {logged} > 0", say: Crash after COMMIT}, {if: "{crashed} > 0", say: Crash without COMMIT}, "{timeout} timeout"]
  results:
    - {title: Outcome, say: [{if: "{applied} > 0", say: committed}, {if: "{finished} > 0", say: aborted}, pending]}
    - {title: Amy's lock held, say: [{if: "{unlocked} > 0", say: "{unlocked - locks}"}]}
  experiments:
    - goal: Make a payment abort even though no node fails.
      reached: "{aborted} > 0 and {promised} > 0 and {finished} > 0 and {exits} = 0 and {nodes_down} = 0 and {resumes} = 0"
      show_me: timeout=300
    - goal: Block the databases before the coordinator has decided.
      reached: "{inquiries} > 0 and {finished} = 0 and {logged} = 0 and {aborted} = 0 and {crash} < 3"
      show_me: crash=before
    - {goal: "Crash the coordinator, and still get the payment committed.", reached: "{crashed} > 0 and {applied} = 3", show_me: crash=after}
