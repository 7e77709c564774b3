# Share links from version 1.4.0 replay this revision, in which only steps 4 and 5 differ.
beats:
  - {}
  - {}
  - {}
  - title: Choosing quorum sizes
    watch: We measure different quorum sizes on three replicas.
    show: [tradeoff]
    do:
      - link all all --delay 5ms --jitter 1ms
      - link n2 all --delay 20ms --jitter 1ms
      - link n3 all --delay 40ms --jitter 1ms
      - link n1 n7 --delay 20ms --jitter 1ms
      - link n2 n7 --delay 5ms --jitter 1ms
      - link n6 n7 --delay 0ms --jitter 0ms
      - set all n=3 w=1 r=1 store-ms=60
      - do n6 race 30 n7
    until:
      - {event: quorum.Asked node=n6, as: began}
      - event: quorum.Raced node=n7
        count: 30
        then: [set all w=3 r=1, do n6 race 30 n7]
      - event: quorum.Raced node=n7
        count: 30
        then: [set all w=2 r=2, do n6 race 30 n7]
      - {event: quorum.Raced node=n7, count: 30, as: measured}
    within_ms: 60000
    readings:
      - {as: quick, measure: write-time w=1, from: began, to: measured}
      - {as: slow, measure: write-time w=2, from: began, to: measured}
    tell:
      - {of: measured, at: small, check: "{quick} < {slow}", say: "Smaller quorums reduce [latency], but reads can be stale, and a crash can lose acknowledged writes."}
      - {at: write-all, show: [write-all], say: "If writes wait for every replica, reads need only one reply. However, [availability] suffers, because one crash would block all writes."}
    shot: {from: measured, to: measured, still: true}
  - title: A write that times out
    show: [reader, quorums, history]
    do: [link all all --delay 20ms --jitter 1ms, link n6 n7 --delay 0ms --jitter 0ms, set all store-ms=5, do n6 ask SET z a W 3]
    until:
      - event: quorum.Confirmed node=n6
        then: ["set n2,n3 store-ms=1800000000", set n6 timeout-ms=400, do n6 ask SET z b]
      - {event: quorum.Writes node=n6, as: doomed}
      - {event: quorum.Stored node=n1 writes=2}
      - event: quorum.Failed node=n6
        after: doomed
        then: set n6 timeout-ms=5000
      - {event: setting node=n6}
    within_ms: 20000
