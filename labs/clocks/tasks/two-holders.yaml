title: Two holders
promise: Find out which rule of leases these nodes break.

groups:
  - protocol: clocks
    count: 3
    roles: [{name: the server, label: S}, {name: client A}, {name: client B}]
    settings: [lease_ms=6000, retry_ms=10000, timeout_ms=60000]
    flaws: $bug

controls:
  - {kind: command, title: Acquire the lease as, line: do VALUE acquire, choices: [n2, n3]}
  - {kind: command, title: Delay of the grants to n2, line: link n1 n2 --one-way --delay VALUE, choices: [20ms, 3s]}
  - {kind: command, title: Drift of n2 in ppm, line: clock n2 --drift VALUE, choices: ["0", "-90000", "90000"]}
  - {kind: command, title: Wall clock error of n2, line: clock n2 --skew VALUE, choices: [-5s, 0s, 5s]}
  - {kind: command, title: Restart n1, line: restart n1}

task:
  kind: diagnose
  variants: [bug=count-from-grant, bug=no-margin, bug=wall-clock, bug=forget-lease]
  goal: >-
    A lease lasts six seconds, and a client's clock may run up to 10% faster or slower than the server's. Sometimes both clients believe that they hold the lease.
    Reproduce the problem and identify the bug.
  prepare:
    - until: [{event: clocks.Joined, count: 3, after: run}]
    - do: link all all --delay 20ms --jitter 0
  conditions:
    - text: Two clients hold the lease at the same time
      violated: clocks/one-holder
      missing: No lease has overlapped another so far. Let $n3 ask for the lease while $n2 holds it, and add a fault.
      found: Both clients considered themselves the holder.
  answer: $bug
  causes:
    - name: count-from-grant
      text: A client starts its timer when the grant arrives.
      symptom: With that bug, a slow grant makes the client's lease end later, even if its clock is exact.
    - name: no-margin
      text: A client does not allow for drift.
      symptom: With that bug, a client with an exact clock holds the lease almost until the server's timer ends.
    - name: wall-clock
      text: The nodes time the lease with their wall clocks.
      symptom: With that bug, setting the holder's clock back makes its lease longer.
    - name: forget-lease
      text: A restarted server grants the lease at once.
      symptom: With that bug, the server does not wait after a restart.
  hints:
    - Each bug needs a different fault, so try one fault at a time.
    - Delay and drift must be in place before $n2 asks. A jump of its clock and a restart must happen while it holds the lease.
    - >-
      In each round, let $n2 acquire the lease, and then let $n3 ask for it. Try a grant that takes three seconds, and then a slow clock on $n2.
      Next, set the clock of $n2 back while it holds the lease. Finally, restart $n1 just before $n3 asks.
  lesson: >-
    The holder's timer must start earlier than the server's, allow for drift, and use a clock that cannot jump.
    The server must also honor a lease that it may have granted before a restart.
  solution:
    steps:
      - {only: count-from-grant, do: link n1 n2 --one-way --delay 3s}
      - {only: no-margin, do: clock n2 --drift -90000}
      - {do: do n2 acquire, wait_ms: 1000}
      - {only: wall-clock, do: clock n2 --skew -5s}
      - {only: forget-lease, do: restart n1, wait_ms: 500}
      - {do: do n3 acquire}
  mistakes:
    - title: Competing for the lease without any fault
      steps: [{do: do n2 acquire, wait_ms: 1000}, {do: do n3 acquire}]
    - title: Breaking the assumption about drift
      steps:
        - {do: [clock n1 --drift 100000, clock n2 --drift -100000, do n2 acquire], wait_ms: 1000}
        - {do: do n3 acquire}
