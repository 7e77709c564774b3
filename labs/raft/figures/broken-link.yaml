editable:
  lanes: [{node: 1, name: A, label: Server A}, {node: 3, name: C, label: Server C}, {node: 2, name: B, label: Server B}]
  # C has the longest timeout, because the trouble ends as soon as C wins an election.
  lead_in:
    - {at_ms: -1190, do: set n1 election_ms_min=1100 election_ms_max=1100}
    - {at_ms: -1190, do: set n2 election_ms_min=400 election_ms_max=400}
    - {at_ms: -1190, do: set n3 election_ms_min=1000 election_ms_max=1000}
    - {at_ms: -1180, do: do n1 ask SET open 1}
    - {at_ms: -1154, do: do n1 campaign}
  requests:
    - {label: Amy asks, client: Amy, node: 1, at_ms: 130, ask: [SET ticket Amy NX]}
    - {label: Joe asks, client: Joe, node: 1, at_ms: 900, ask: [SET ticket Joe NX]}
  span_ms: 2200
  latest_ms: 300
  outage_ms: 1800
  settle_ms: 4000
  cuts_one_link: true
  shows: [terms, timers, heartbeats, commits]
  faults: [{kind: cut, node: 1, from_ms: 100, for_ms: 150}]
  offers: [restart]
  invitation: drag →
  rules:
    - say: A server whose timer runs out ___.
      choices:
        - {say: starts the next term at once, wrong: true}
        - {say: first asks whether a majority would vote for it, settings: [pre_vote=true]}
  attack: {faults: [cut], nodes: [1], most: 1, finds: [deposed]}
  in_order: true
  challenges:
    - name: depose
      say: Keep the link between A and B broken for longer, until the cluster loses its leader.
      when: [deposed]
      hint: "B cannot reach A, but its term can."
      show_me: {faults: [{kind: cut, node: 1, from_ms: 100, for_ms: 2000}]}
      narration: "C refuses to vote for B, which lacks Amy's entry. But C adopts B's term, and passes it on to A."
    - name: repair
      say: Repair the rule, and attack it.
      needs_rules: true
      when: [withstands-attack]
      hint: "B cannot win. Could it find that out without raising anyone's term?"
      show_me: {choices: [1], faults: [{kind: cut, node: 1, from_ms: 100, for_ms: 2000}]}
      narration: "C still hears from A, so it refuses every pre-vote. No term changes, and Joe gets a prompt answer."
