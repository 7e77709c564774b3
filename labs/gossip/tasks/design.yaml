title: Design a gossip protocol
promise: Balance speed, traffic and reliability for a cluster that you have not seen before.
seed: 1 # Gossip can always be unlucky, so every learner gets the same runs.

groups:
  - protocol: gossip
    count: 16
    settings: [mode=push, interval_ms=100, fanout=$fanout, retransmits=$messages, exchange_ms=$sync_ms, in_step=true, membership=false, seeds=0]

task:
  kind: tune
  goal: Choose the fanout, the messages per node and the anti-entropy interval.
  design:
    situations:
      - story: A stolen API key must be revoked on every gateway at once. A gateway that was offline must catch up.
        answer: both
        values: [rounds=5, budget=220, outage=30, catch_up=30, idle=12, best_fanout=4, best_messages=12, best_sync=2000]
      - story: Battery-powered sensors must stay silent between updates. A passing truck can briefly block a sensor’s radio.
        answer: long-gossip
        values: [rounds=15, budget=400, outage=19, catch_up=10, best_fanout=1, best_messages=24]
      - story: A store’s caches get so many price updates that each one must be cheap. A price may be stale for a moment.
        answer: anti-entropy
        values: [rounds=25, budget=40, outage=20, catch_up=10, idle=40, best_fanout=2, best_messages=2, best_sync=500]
      - story: Wireless smoke alarms must all sound together. They have a noisy channel, and their batteries must last for years.
        answer: fast-gossip
        values: [loss=40, rounds=7, budget=350, best_fanout=4, best_messages=20]
      - story: A video network must take down a stream quickly, even though its links are congested.
        answer: both
        values: [loss=25, rounds=6, budget=280, outage=30, catch_up=30, idle=20, best_fanout=4, best_messages=16, best_sync=1000]
      - story: Survey drones share route changes, and otherwise keep the channel free. A drone can lose contact behind a tower.
        answer: long-gossip
        values: [rounds=14, budget=350, outage=16, catch_up=10, best_fanout=1, best_messages=20]
      - story: Warehouses share stock counts over metered links. The counts change constantly, but they are not urgent.
        answer: anti-entropy
        values: [rounds=40, budget=50, outage=20, catch_up=20, idle=20, best_fanout=2, best_messages=2, best_sync=1000]
      - story: Solar-powered road signs must all warn of an accident at once, but they cannot spare power for idle traffic.
        answer: fast-gossip
        values: [rounds=5, budget=200, best_fanout=4, best_messages=12]
    # Times are in rounds. An outage of 0 leaves that requirement out.
    values: [loss=0, outage=0, catch_up=0, idle=0, best_sync=0]
    facts:
      - There are **16 nodes**, and a round lasts **100 ms**. The source crashes after round 2.
      - In each round, an informed node sends the update to as many peers as the fanout, until its messages run out.
      - Peers are chosen at random, so most late messages are duplicates, and the last node can take several extra rounds.
      - {if: $loss > 0, say: "The network loses **$loss%** of all messages."}
      - With anti-entropy, each node starts about one comparison per interval.
      - The test has five random runs, and shows the first that fails.
    worked_solution:
      - The budget allows $budget ÷ 16 messages per node, so each node can send **$best_messages**.
      - if: $best_fanout = 4
        say: A **fanout of 4** sends those messages sooner, so it meets the deadline at no extra cost.
      - if: $answer = long-gossip
        say: A **fanout of 1** makes those messages last for $best_messages rounds, so the nodes are still gossiping when the outage ends.
      - if: $answer = anti-entropy
        say: With so few messages, the update usually dies out at any fanout. Anti-entropy must finish the job.
      - if: $answer = both
        say: The gossip ends long before the offline node returns, so only anti-entropy can update that node.
      - if: $idle > 0
        say: An interval of **$($best_sync / 1000) s** costs about $(32000 / max(1, $best_sync)) comparisons in two seconds, and is the shortest that fits.
      - if: $idle = 0
        say: Anti-entropy sends messages even when nothing has changed, so it must be **off**.
  dials:
    - {name: fanout, title: Fanout, start: 1, choices: [1, 2, 4]}
    - {name: messages, title: Messages per node, start: 4, choices: [1, 2, 4, 8, 12, 16, 20, 24]}
    - {name: sync_ms, title: Anti-entropy interval, start: 0, choices: [0, 250, 500, 1000, 2000], labels: ["Off", 0.25 s, 0.5 s, 1 s, 2 s]}
  runs: 5
  prepare:
    # Every node compares its state with a peer once when it starts.
    - until: [{event: gossip.Compared, count: 16, after: run}]
    - {do: link all all --delay 20ms --jitter 0 --loss $loss%, wait_ms: $(200 + $sync_ms)}
  workload:
    - wait_ms: 2000
      readings: [{as: comparisons, measure: count event='send Exchange answer=false'}]
    - do: do n1 tell gossip
      until: [{event: gossip.Told, as: published}, {event: send Call}]
    - wait_ms: 150
    - do: kill n1
      wait_ms: $(100 * ($rounds - 2))
      readings: [{as: missed, measure: unheard, from: published}]
    # This command changes nothing. Its event marks the deadline for the picture.
    - do: link n9 all --no-cut
      until: [{event: operator, as: deadline}]
      wait_ms: $(500 + 100 * $messages / $fanout)
      readings: [{as: sent, measure: count event='send Call news.origin=1', from: published}]
    - if: $outage > 0
      do: [link n9 all --cut, do n2 tell second]
      until: [{event: gossip.Told, as: offline}]
      wait_ms: $(100 * $outage)
    - if: $outage > 0
      do: link n9 all --no-cut
      until: [{event: operator, as: back}]
      wait_ms: $(100 * $catch_up)
      readings: [{as: caught_up, measure: count event='gossip.Heard node=9 origin=2'}]
    - if: $outage > 0
      do: link n9 all --no-cut
      until: [{event: operator, as: second_deadline}]
      wait_ms: 1000
      readings: [{as: repaired, measure: first event='gossip.Heard node=9 origin=2', from: back}]
  conditions:
    - text: An update reaches every running node within $rounds rounds
      check: "{missed} = 0"
      found: Every running node had the update in time.
      failed: The update had missed {missed|node|nodes}.
      headline: The update had not reached every node by the deadline.
      hint: If the update was still spreading, raise the fanout. If it had died out, it needs more messages or more frequent anti-entropy.
      taught_by: puzzle fanout
      evidence: [{kind: picture, title: At the deadline, from: published, to: deadline, show: [newest, stale, chart]}]
    - if: $outage > 0
      text: A node that is offline for $outage rounds catches up within $catch_up more
      check: "{caught_up} = 1"
      found: The node got the update after it returned.
      failed: Each peer stopped gossiping after $(100 * ceil($messages / $fanout)) ms, and no comparison came in time.
      headline: The node that had been offline stayed stale.
      hint: A node gossips for (messages ÷ fanout) rounds. Either the gossip must outlast the outage, or anti-entropy must repair the gap.
      taught_by: puzzle anti-entropy
      evidence:
        - {kind: picture, title: At the deadline, note: of the update that one node missed while it was offline, from: offline, to: second_deadline, show: [newest, stale]}
        - kind: strip
          title: The offline node
          note: during a later update
          from: offline
          marks:
            - {event: send Call to=9 news.origin=2, row: gossip, style: request}
            - {event: gossip.Heard node=9 origin=2, row: updated}
          spans: [{from: back, to: repaired, label: stale}, {from: offline, to: back, label: offline}]
          limit: $(100 * $catch_up)
          limit_label: "Limit: $catch_up rounds"
    - text: An update costs at most $budget gossip messages
      check: "{sent} <= $budget"
      rule: 16 * $messages <= $budget
      borderline: $messages = 4 or $loss > 0 # An update that dies out costs less.
      found: The nodes sent {sent|message|messages}.
      headline: One update cost too many messages.
      hint: Every informed node sends all of its messages. The fanout changes only how soon it sends them.
      taught_by: step 4
      evidence:
        - kind: chart
          title: Gossip messages
          bars: [{label: Sent, value: "{sent}"}]
          limit: $budget
          limit_label: "Budget: $budget"
    - if: $idle = 0
      text: The nodes send nothing between updates
      check: "{comparisons} = 0"
      rule: $sync_ms = 0
      found: The idle cluster was silent.
      failed: The nodes made {comparisons} comparisons in two seconds.
      headline: Anti-entropy kept sending while nothing changed.
      hint: A node cannot know that it is stale, so anti-entropy never stops. Can gossip alone do the job?
      taught_by: step 5
      evidence: [{kind: chart, title: Idle comparisons, bars: [{label: In 2 s, value: "{comparisons}"}], limit: 0, limit_label: "Limit: 0"}]
    - if: $idle > 0
      text: An idle cluster makes at most $(2 * $idle) comparisons in two seconds
      check: "{comparisons} <= $(2 * $idle)"
      rule: $sync_ms = 0 or $idle * $sync_ms >= 16000
      found: The nodes made {comparisons} comparisons in two seconds.
      headline: Anti-entropy caused too much traffic while nothing changed.
      hint: All 16 nodes compare their data once per interval, even if there is no update.
      taught_by: step 5
      evidence:
        - kind: chart
          title: Idle comparisons
          bars: [{label: In 2 s, value: "{comparisons}"}]
          limit: $(2 * $idle)
          limit_label: "Limit: $(2 * $idle)"
  lesson: >-
    Gossip is fast and costs nothing between updates, but it misses nodes that stay offline while an update spreads.
    Anti-entropy eventually repairs every gap, but its traffic never stops.
  solution:
    settings: [fanout=$best_fanout, messages=$best_messages, sync_ms=$best_sync]
  mistakes:
    - {title: Turning everything up for safety, settings: [fanout=4, messages=24, sync_ms=250]}
    - {title: Copying the walkthrough’s eight messages, settings: [fanout=1, messages=8, sync_ms=$best_sync]}
    - {if: $outage > 0, title: Relying on the fastest gossip, settings: [fanout=4, messages=$best_messages, sync_ms=0]}
    - {if: $answer != anti-entropy, title: Relying on anti-entropy, settings: [fanout=4, messages=2, sync_ms=2000]}
