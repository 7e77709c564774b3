beats:
  - do: link all all --delay 50ms
    until:
      - {event: kafka.Broker node=n1, count: 5, after: run, then: do n1 topic notes 1 3}
      - {event: producer.Learned partitions=1}
      - {event: receive Alive, count: 60}
  - show: [follower-lag, isr, acks, buffer]
    do: do n6 send - A
    until:
      - {event: kafka.Record value=A, as: appended}
      - {event: kafka.Appended follower=true, count: 2, as: copied}
      - {event: kafka.Watermark node=n1 offset=1, as: committed}
      - {event: producer.Confirmed, as: acknowledged}
    tell:
      - {of: appended, at: produce, say: "The leader appends record A to its log. The dashed outline means that consumers cannot read A yet."}
      - {of: copied, at: response, say: "Each follower has a Fetch request waiting at the leader, and receives A in the response."}
      - {of: committed, at: watermark, say: "Both followers now ask for the next record, which proves that they have A. **The [high watermark] advances, so A is committed.**"}
      - {of: acknowledged, at: ack, say: "The leader's acknowledgment arrives, and the producer discards its copy."}
