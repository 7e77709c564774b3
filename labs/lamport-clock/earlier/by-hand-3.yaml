by_hand:
  intro: Each service has a Lamport clock. You create every event, and a message arrives only when you deliver it.
  strip: hide
  groups:
    - protocol: lamport
      count: 3
      roles: [{name: Store}, {name: Billing}, {name: Shipping}]
      # This tab does not show hybrid clocks, so it lets them accept the skew.
      settings: [overtaking=true, ahead_ms_max=3600000]
  invariants:
    - {text: A cause always has a smaller timestamp than its effect, checker: lamport, invariant: clock-condition}
  prepare: {do: [hold n1, hold n2, hold n3]}
