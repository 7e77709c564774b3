title: Design a causal order
promise: Add one message that orders some events and leaves others concurrent.

# The second cluster runs the history without the learner's message, so that both start with their counters at zero.
groups:
  - {name: tested, protocol: lamport, count: 3, peers: tested, roles: [{name: service 1}, {name: service 2}, {name: service 3}]}
  - {name: given, protocol: lamport, count: 3, peers: given}

task:
  kind: tune
  goal: Add one message to the history.
  design:
    # Services a, b and c run the backup, the refund and the audit. `ab` is 1 if a's event must happen before b's.
    situations:
      - story: An audit must account for a backup and a refund, which are independent of each other.
        answer: collect
        values: [a=1, b=2, c=3, invoice_from=2, invoice_to=3, report_from=2, report_to=1, ab=0, ac=1, bc=1, best_sender=1, best_receiver=3, best_after=report]
      - story: A refund must follow a backup, but an independent audit must not depend on either.
        answer: timing
        values: [a=1, b=2, c=3, invoice_from=2, invoice_to=3, report_from=1, report_to=2, ab=1, ac=0, bc=0, best_sender=1, best_receiver=2, best_after=invoice]
      - story: Both a refund and an audit rely on a backup, but the audit must not depend on the refund.
        answer: relay
        values: [a=2, b=1, c=3, invoice_from=3, invoice_to=1, report_from=1, report_to=2, ab=1, ac=1, bc=0, best_sender=2, best_receiver=3, best_after=backup]
      - story: An audit must include a refund. The backup may be discarded, so nothing may depend on it.
        answer: timing
        values: [a=3, b=2, c=1, invoice_from=1, invoice_to=3, report_from=3, report_to=2, ab=0, ac=0, bc=1, best_sender=2, best_receiver=1, best_after=refund]
      - story: An audit closes the day, so it must follow both the backup and an unrelated refund.
        answer: collect
        values: [a=1, b=3, c=2, invoice_from=3, invoice_to=1, report_from=1, report_to=3, ab=0, ac=1, bc=1, best_sender=3, best_receiver=2, best_after=report]
      - story: A backup must precede all later work, but the refund belongs in the next audit.
        answer: relay
        values: [a=3, b=1, c=2, invoice_from=1, invoice_to=2, report_from=2, report_to=3, ab=1, ac=1, bc=0, best_sender=3, best_receiver=1, best_after=backup]
      - story: An audit checks one refund, and a trial backup must not affect either of them.
        answer: timing
        values: [a=2, b=1, c=3, invoice_from=3, invoice_to=1, report_from=2, report_to=1, ab=0, ac=0, bc=1, best_sender=1, best_receiver=3, best_after=refund]
      - story: An auditor needs news of a backup and of a refund that did not wait for that backup.
        answer: collect
        values: [a=2, b=3, c=1, invoice_from=1, invoice_to=3, report_from=3, report_to=2, ab=0, ac=1, bc=1, best_sender=2, best_receiver=1, best_after=report]
    facts:
      - Service $a runs the **backup**. Service $invoice_from then sends an **invoice** to service $invoice_to.
      - Service $b issues the **refund**. Service $report_from then sends a **report** to service $report_to.
      - Finally, service $c runs the **audit**. Each message arrives before the next step.
    given: [{kind: picture, title: The history and its Lamport timestamps, show: [chains]}]
    invalid:
      - {if: $sender = $receiver, say: "Service $sender is both the sender and the receiver. Choose two different services."}
    worked_solution:
      - {if: $answer = collect, say: "Once the report has arrived, service $best_sender knows of both the backup and the refund. One message can pass both on."}
      - {if: $answer = relay, say: "Two services need news of the backup. If service $best_receiver hears it first, the invoice carries it to the other."}
      - {if: $answer = timing and $ab, say: "Service $b must hear of the backup, but only after it has sent the invoice, which would carry the news to the audit."}
      - {if: $answer = timing and $bc, say: "Service $b must announce the refund before the report tells it about the backup."}
      - Send the message **from service $best_sender to service $best_receiver**, right **after the $best_after**.
  dials:
    - {name: sender, title: From service, start: 3, choices: [1, 2, 3]}
    - {name: receiver, title: To service, start: 2, choices: [1, 2, 3]}
    - {name: after, title: Right after the, start: refund, choices: [backup, invoice, refund, report]}
  prepare:
    - {do: do n$($a + 3) note backup, until: [{event: lamport.Happened}]}
    - {do: do n$($invoice_from + 3) send n$($invoice_to + 3) invoice, until: [{event: lamport.Happened what=receive}]}
    - {do: do n$($b + 3) note refund, until: [{event: lamport.Happened}]}
    - {do: do n$($report_from + 3) send n$($report_to + 3) report, until: [{event: lamport.Happened what=receive}]}
    - {do: do n$($c + 3) note audit, until: [{event: lamport.Happened}]}
  workload:
    - wait_ms: 10
    - {do: do n$a note backup, until: [{event: lamport.Happened, as: backup}]}
    - {if: $after = backup, do: do n$sender send n$receiver yours, until: [{event: lamport.Happened what=receive}]}
    - {do: do n$invoice_from send n$invoice_to invoice, until: [{event: lamport.Happened what=receive}]}
    - {if: $after = invoice, do: do n$sender send n$receiver yours, until: [{event: lamport.Happened what=receive}]}
    - {do: do n$b note refund, until: [{event: lamport.Happened, as: refund}]}
    - {if: $after = refund, do: do n$sender send n$receiver yours, until: [{event: lamport.Happened what=receive}]}
    - {do: do n$report_from send n$report_to report, until: [{event: lamport.Happened what=receive}]}
    - {if: $after = report, do: do n$sender send n$receiver yours, until: [{event: lamport.Happened what=receive}]}
    - {do: do n$c note audit, until: [{event: lamport.Happened, as: audit}]}
  conditions:
    - if: $ab
      text: The backup happens before the refund
      check: "{refund.vector.$($a - 1)} >= {backup.vector.$($a - 1)}"
      found: A chain links them.
      failed: In your history, no chain links them.
      headline: News of the backup did not arrive before the refund.
      hint: A message carries everything that its sender has heard so far, so a chain can include the other messages.
      taught_by: step 3
      evidence:
        - {kind: picture, title: The history and its Lamport timestamps, from: backup, to: audit, show: [chains]}
    - if: not $ab
      text: The backup and the refund are concurrent
      check: "{refund.vector.$($a - 1)} < {backup.vector.$($a - 1)}"
      found: No chain links them.
      failed: In your history, a chain links them.
      headline: News of the backup arrived before the refund.
      hint: What has your sender already heard, and where does your receiver send a message afterward?
      taught_by: puzzle false-cause
      evidence:
        - {kind: picture, title: The history and its Lamport timestamps, from: backup, to: audit, show: [chains]}
    - if: $ac
      text: The backup happens before the audit
      check: "{audit.vector.$($a - 1)} >= {backup.vector.$($a - 1)}"
      found: A chain links them.
      failed: In your history, no chain links them.
      headline: News of the backup did not arrive before the audit.
      hint: A message carries everything that its sender has heard so far, so a chain can include the other messages.
      taught_by: step 3
    - if: not $ac
      text: The backup and the audit are concurrent
      check: "{audit.vector.$($a - 1)} < {backup.vector.$($a - 1)}"
      found: No chain links them.
      failed: In your history, a chain links them.
      headline: News of the backup arrived before the audit.
      hint: What has your sender already heard, and where does your receiver send a message afterward?
      taught_by: puzzle false-cause
    - if: $bc
      text: The refund happens before the audit
      check: "{audit.vector.$($b - 1)} >= {refund.vector.$($b - 1)}"
      found: A chain links them.
      failed: In your history, no chain links them.
      headline: News of the refund did not arrive before the audit.
      hint: A message carries everything that its sender has heard so far, so a chain can include the other messages.
      taught_by: step 3
    - if: not $bc
      text: The refund and the audit are concurrent
      check: "{audit.vector.$($b - 1)} < {refund.vector.$($b - 1)}"
      found: No chain links them.
      failed: In your history, a chain links them.
      headline: News of the refund arrived before the audit.
      hint: What has your sender already heard, and where does your receiver send a message afterward?
      taught_by: puzzle false-cause
  lesson: >-
    A message carries its sender’s whole past, so happens-before is transitive.
    Two events are concurrent if no chain links them, whatever their Lamport timestamps are.
  solution:
    settings: [sender=$best_sender, receiver=$best_receiver, after=$best_after]
  mistakes:
    - {if: $answer != relay, title: Sending as early as possible, settings: [sender=$best_sender, receiver=$best_receiver, after=backup]}
    - {if: $answer != collect, title: Sending as late as possible, settings: [sender=$best_sender, receiver=$best_receiver, after=report]}
    - {title: Sending from the effect to the cause, settings: [sender=$best_receiver, receiver=$best_sender, after=$best_after]}
    - {title: Linking the first event directly to the last, settings: [sender=$a, receiver=$c, after=refund]}
