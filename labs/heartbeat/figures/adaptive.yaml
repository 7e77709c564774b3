editable:
  span_ms: 3900
  latest_ms: 3150
  # Phi accrual can learn a timeout of several seconds.
  settle_ms: 7000
  faults:
    - {kind: delay, message: "2>1:Beat#8", for_ms: 80, fixed: true}
    - {kind: lose, message: "2>1:Beat#10", fixed: true}
    - {kind: lose, message: "2>1:Beat#13", fixed: true}
    - {kind: delay, message: "2>1:Beat#14", for_ms: 100, fixed: true}
    - {kind: crash, node: 2, from_ms: 3120}
  offers: [move, lose]
  invitation: ← drag →
  dial: {setting: timeout_ms, min: 210, max: 900, start: 300, label: fixed timeout, unit: ms}
  rules:
    - say: The monitor's timeout is ___.
      choices:
        - {say: fixed, settings: [detector=fixed]}
        - {say: learned from the last six gaps, settings: [detector=phi-accrual]}
  in_order: true
  challenges:
    - name: constant
      say: Find a fixed timeout that causes no false positive. The crash must stay after the last late heartbeat.
      when: [detected]
      unless: [false-positive, adaptive, avoided-fixed-fault]
      hint: Drag the timeout above the highest peak that comes before the crash.
      show_me: {dial: 520}
      narration: The worst gap lasts 500 ms. The link is steady again when the server crashes, but detecting that still takes 580 ms.
    - name: adapt
      say: Now change the rule, and detect such a crash within 400 ms, still without a false positive.
      needs_rules: true
      when: [adaptive, detected-within-400]
      unless: [false-positive, avoided-fixed-fault]
      hint: A learned timeout shrinks again once the gaps have been regular for a while.
      show_me: {choices: [1]}
      narration: The first late heartbeat raises the timeout before the worse gaps come. After six regular gaps, the timeout is back at 312 ms.
    - name: surprise
      say: Keep that rule, and fool it by losing one more heartbeat.
      when: [adaptive, false-positive]
      hint: Where is the learned timeout less than two intervals?
      show_me: {choices: [1], faults: [{kind: crash, node: 2, from_ms: 3120}, {kind: lose, message: "2>1:Beat#7"}]}
      narration: This loss comes without warning, while the timeout is still 312 ms. The detector learns from it, but only afterward.
