title: "Week 8: Raft"
question: Why does a committed write survive a change of leader?
time: About 7 hours
reading: >-
  Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm" (2014), sections 1 to 5
items:
  - walkthrough: raft
  - chapter: raft/earlier-terms
  - {puzzles: raft, points: 2}
  - experiment: raft/break-a-rule
  - {task: raft/split-vote, points: 2}
  - {programming: raft-election, points: 10}
