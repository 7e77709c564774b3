title: Wrong reads after maintenance
promise: Find out why some reads go wrong when servers leave and rejoin the ring.

groups:
  - protocol: hashing
    count: 4
    roles: [{name: server A}, {name: server B}, {name: server C}, {name: server D}]
    settings: [points=1, part_keys=1, part_ms=1000]
    flaws: $bug

controls:
  - {kind: command, title: Remove NODE, line: do NODE leave}
  - {kind: command, title: Add NODE, line: do NODE join}
  - {kind: command, title: Read all keys, line: do n1 reads photo 40 10 40}
  - {kind: command, title: "Set photo:$key to", line: "do n1 ask SET photo:$key VALUE", choices: [red, green, blue]}

task:
  kind: diagnose
  variants:
    - "bug=ring-before-data, key=14, owner=3"
    - "bug=serves-what-it-kept, key=14, owner=3"
    - "bug=ring-before-data, key=17, owner=2"
    - "bug=serves-what-it-kept, key=17, owner=2"
  chapters: [handoff]
  goal: >-
    Users saw wrong results on the day that $n$owner, which stores photo:$key, left the ring and rejoined it.
    Make a read go wrong, and then identify the bug. Rebalancing has been slowed to one key per second.
  prepare:
    - do: do n1 fill photo 40
      until: [{event: hashing.Kept why=written, count: 40}]
  conditions:
    - text: A read does not return the latest value
      violated: hashing/reads
      missing: No read has returned a wrong result yet.
      found: Check whether the error persists after rebalancing.
  answer: $bug
  causes:
    - name: ring-before-data
      text: A new owner answers reads before its keys have arrived.
      symptom: With that bug, keys appear to be missing during rebalancing, but every read is correct afterward.
    - name: drops-keys
      text: A leaving server deletes its keys without handing them over.
      symptom: With that bug, the keys would still be missing after rebalancing had finished.
    - name: serves-what-it-kept
      text: A returning server keeps its old values instead of the newer ones.
      symptom: With that bug, a key that was updated while its server was away reverts to its old value when the server returns.
    - name: old-ring
      text: One server keeps routing requests with the old ring.
      symptom: With that bug, reads would still be sent to the server that had left.
  hints:
    - Reads can go wrong while keys are moving or after they have moved. A stale value is noticeable only if the key has been updated.
    - Read all keys during rebalancing and again afterward. Also update photo:$key while $n$owner is away. Is the wrong result a missing key or an old value?
    - >-
      Remove $n$owner, and click "Read all keys" while the keys are moving. If a read goes wrong, a new owner answers before its keys have arrived.
      Otherwise, wait until the keys have moved, set photo:$key to red, and add $n$owner again. Wait 15 seconds and read all keys again.
      The read of photo:$key returns the old value that $n$owner kept.
  lesson: >-
    A change to the ring moves ownership immediately, but the data follows later.
    A new owner must fetch the current value from the previous owner before it answers, even if it still has an old copy.
  solution:
    steps:
      - {do: do n$owner leave, wait_ms: 4000}
      - {do: do n1 reads photo 40 10 40, wait_ms: 12000}
      - {do: "do n1 ask SET photo:$key red", wait_ms: 2000}
      - {do: do n$owner join, wait_ms: 15000}
      - {do: do n1 reads photo 40 10 40}
  mistakes:
    - title: Reading only after rebalancing, without an update
      steps: [{do: do n$owner leave, wait_ms: 15000}, {do: do n$owner join, wait_ms: 15000}, {do: do n1 reads photo 40 10 40}]
    - title: Blaming the wrong cause
      cause: drops-keys
      steps:
        - {do: do n$owner leave, wait_ms: 4000}
        - {do: do n1 reads photo 40 10 40, wait_ms: 12000}
        - {do: "do n1 ask SET photo:$key red", wait_ms: 2000}
        - {do: do n$owner join, wait_ms: 15000}
        - {do: do n1 reads photo 40 10 40}
