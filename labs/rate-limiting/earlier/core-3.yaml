# Share links from version 1.4.0 replay this revision, in which only step 4 differs.
beats:
  - {}
  - {}
  - {}
  - title: Same traffic, stricter algorithm
    show: [window, axis, counting]
    tell:
      - {of: full, at: window, pause: true, say: "A [sliding window log] accepts at most 5 requests in any one-second window and stores their timestamps."}
      - {of: again, at: axis, pause: true, check: "{again - full} > 600 ms", say: "It rejects further requests until the oldest timestamp leaves the window."}
    shot: {from: full, to: again, pace: 0.4}
