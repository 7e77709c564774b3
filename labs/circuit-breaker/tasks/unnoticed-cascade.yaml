title: Get past the breaker
promise: Cause a cascading failure that the circuit breaker does not notice.

groups:
  - name: load
    protocol: breaker
    count: 1
    roles: [{name: the client, label: C}]
    settings: [buys=$rate, looks=7, timeout_ms=$timeout]
  - name: services
    protocol: breaker
    count: 4
    roles:
      - {name: the frontend, label: F}
      - {name: the orders service, label: O}
      - {name: the inventory service, label: I}
      - {name: the database, label: D}
    settings: [breaker=in-stock, look_ms=30, database_ms=50]

controls:
  - {kind: command, title: Pause n5, line: pause n5}
  - {kind: command, title: Resume n5, line: resume n5}
  - {kind: setting, group: services, title: Latency (ms), setting: database_ms, choices: [50, 150, 300, 450, 600, 750, 900, 1100, 1400, 1700, 2000]}
  - {kind: setting, group: services, title: Error rate (%), setting: database_errors, choices: [0, 20, 50, 100]}

task:
  kind: cause
  revision: 1
  variants:
    - rate=20, timeout=700, needed=400, slow=600, busy=320ms
    - rate=12, timeout=1000, needed=667, slow=900, busy=520ms
    - rate=8, timeout=1500, needed=1000, slow=1400, busy=740ms
  goal: >-
    Make the frontend reject 20 page views while the breaker stays closed and every database call succeeds.
    You control the database. The store receives $rate purchases per second, each service has 8 threads, and the timeout is $timeout ms.
  prepare:
    - until: [{event: breaker.Counted calls=10}]
  conditions:
    - text: The breaker is closed, and its last 10 calls succeeded
      until: [{event: breaker.Counted calls=10 failures=0}]
      unless: [breaker.Counted outcome!=answered, breaker.Turned state=open, exit node=n4]
      missing: The breaker has not just counted 10 successful calls in a row. Rejected page views count only while every call succeeds.
    - text: Meanwhile, the frontend rejects 20 page views
      needs_previous: true
      until:
        - {event: breaker.TurnedAway node=n2 kind=look outcome=NO_SEAT}
        - {event: breaker.TurnedAway node=n2 kind=look outcome=NO_SEAT, count: 19}
      missing:
        - The frontend has not rejected a page view since the first condition was met.
        - The frontend has rejected some page views, but not 20 yet.
    - text: Calls to the database keep most of the threads busy
      since: 1
      until: [{event: breaker.Counted outcome=answered took_ns>=$busy, count: 10}]
      unless: breaker.Counted took_ns<$busy
      missing: The overload must come from database calls that succeed.
  hints:
    - This breaker counts only errors and timeouts. How else can a database tie up the frontend's threads?
    - The number of busy threads is the purchase rate multiplied by the latency. All 8 threads must be busy, but no call may time out.
    - Leave the database running with an error rate of 0%. Set its latency to $slow ms, and wait a few seconds.
  lesson: >-
    At $rate purchases per second, a latency above $needed ms fills all 8 threads even though every call succeeds.
    To contain a slow dependency, configure the breaker to count slow calls too, or add a bulkhead.
  essential: 'database_ms|--delay'
  solution:
    steps: [{do: set n5 database_ms=$slow}]
  mistakes:
    - {title: Pausing the database, steps: [{do: pause n5}]}
    - {title: Exceeding the timeout, steps: [{do: set n5 database_ms=2000}]}
    - {title: Slowing the database too little, steps: [{do: set n5 database_ms=300}]}
    - title: Pausing a service in front of the breaker
      steps: [{wait_ms: 1000}, {do: pause n3}]
    - title: Slowing down the page views themselves
      steps: [{do: set n2 look_ms=5000}]
    - title: Holding the frontend's messages
      steps: [{wait_ms: 1000}, {do: hold n2}]
