title: The update that disappeared
promise: Find out why the replicas converge on a state that ignores an acknowledged update.

groups:
  - {protocol: eventual, count: 3, roles: [{name: replica A}, {name: replica B}, {name: replica C}], settings: [anti_entropy_ms=1000, forget_ms=3000], flaws: [$bug]}

controls:
  - {kind: command, title: Like, line: do NODE ask INCR likes}
  - {kind: command, title: Delete title, line: do NODE ask DEL title}
  - {kind: command, title: Set title, line: do NODE ask SET title by-NODE}
  - {kind: cut, title: Isolate}
  - {kind: heal, title: Heal}
  - {kind: command, title: Clock offset of NODE, line: clock NODE --skew VALUE, choices: [0s, 60s, 600s]}

task:
  kind: diagnose
  variants:
    - "bug=plain-counter, broken=eventual/counted"
    - "bug=skewed-clocks, broken=eventual/replaced"
    - "bug=forget-by-age, broken=eventual/replaced"
  chapters: [clock-skew]
  goal: >-
    The replicas store a photo's likes and its title, and users report that acknowledged updates sometimes disappear.
    Reproduce the problem by sending updates to different replicas, and then identify the bug.
  prepare:
    - do: [link all all --delay 100ms, do n1 ask SET title Noon]
      until: [{event: eventual.Merged now.key=title, count: 2}]
  conditions:
    - text: An update that should have survived is lost
      violated: $broken
      missing: No such update has been lost yet. The last-write-wins rule is expected to discard one of two concurrent titles, so that does not count.
  answer: $bug
  causes:
    - name: plain-counter
      text: The likes are stored as a single total.
      symptom: With that bug, likes that were accepted on different sides of a partition overwrite each other.
    - name: skewed-clocks
      text: A write can get a lower timestamp than the value that it replaces.
      symptom: With that bug, a replica ignores a new title if its current title came from a replica with a fast clock.
    - name: forget-by-age
      text: A deletion is forgotten before every replica has received it.
      symptom: With that bug, a deleted title comes back when a replica returns from a long partition.
    - name: ties-keep-mine
      text: When two timestamps are equal, each replica keeps its own value.
      symptom: With that bug, the replicas would keep different titles and never converge.
  hints:
    - The buttons act on the selected replica. Test likes, new titles and deletions separately. Each kind of update may need a partition or a wrong clock before it fails.
    - >-
      Add likes on both sides of a partition. Overwrite a title that came from a replica with a fast clock, and compare the timestamps.
      Delete the title while one replica is isolated for a while.
    - >-
      Isolate $n1, add a like at $n1 and another at $n2, and click Heal. If a like is lost, the likes are stored as a single total.
      Next, isolate $n1, delete the title at $n2, wait ten seconds, and click Heal. If the title returns, the deletion was forgotten.
      Finally, set $n1's clock offset to 600s, and set the title at $n1 and then at $n2. If the second title loses, its timestamp was too low.
  lesson: >-
    Convergence means only that the replicas agree, and they can agree on the wrong state.
    A correct merge needs enough metadata, such as a count for each replica, timestamps that never go backward, and a record of each deletion (a tombstone).
  solution:
    steps:
      - {do: link n1 all --cut, wait_ms: 2000}
      - {do: [do n1 ask INCR likes, do n2 ask INCR likes], wait_ms: 2000}
      - {do: heal, wait_ms: 3000}
      - {do: link n1 all --cut, wait_ms: 2000}
      - {do: do n2 ask DEL title, wait_ms: 10000}
      - {do: heal, wait_ms: 3000}
      - {do: clock n1 --skew 600s, wait_ms: 2000}
      - {do: do n1 ask SET title by-n1, wait_ms: 2000}
      - {do: do n2 ask SET title by-n2}
  mistakes:
    - title: Updating a healthy cluster
      steps:
        - {do: [do n1 ask INCR likes, do n1 ask SET title by-n1], wait_ms: 2000}
        - {do: [do n2 ask INCR likes, do n2 ask SET title by-n2], wait_ms: 2000}
        - {do: do n3 ask DEL title}
    - title: Writing two concurrent titles
      steps:
        - {do: link n1 all --cut, wait_ms: 2000}
        - {do: [do n1 ask SET title by-n1, do n2 ask SET title by-n2], wait_ms: 2000}
        - {do: heal}
