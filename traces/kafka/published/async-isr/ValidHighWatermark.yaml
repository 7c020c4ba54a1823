# Violated: All members of the controller's stored ISR have all records below the leader's high watermark. Wrong here: the high watermark does not wait for members that the leader has requested for the ISR
# The trace has 6 steps.
# See it happen: quorate replay traces/kafka/published/async-isr/ValidHighWatermark.yaml

format: quorate-trace/2
property: ValidHighWatermark
says: "All members of the controller's stored ISR have all records below the leader's high watermark. Wrong here: the high watermark does not wait for members that the leader has requested for the ISR"
model: kafka/published/async-isr
baseline: defaults-2026
config:
  pendingIsr: ignored
found: { by: random, seed: 1, path: "31:0:0", runs: 266, steps: 15990, shrunkFrom: 9, shortest: true }
where: { replica: 2, endOffset: 0, highWatermark: 1 }
steps:
  - action: LeaderWrite # 1
    choice: {}
    changes:
      offsets.1: 0 → 1
  - action: ControllerShrinkIsr # 2
    choice: { replica: 2 }
    changes:
      controller.isr: "[1, 2, 3] → [1, 3]"
      controller.version: 0 → 1
      updates: "{} → {1: [1, 3]}"
  - action: LeaderHandleUpdate # 3
    choice: { version: 1 }
    changes:
      leader.isr: "[1, 2, 3] → [1, 3]"
      leader.version: 0 → 1
  - action: LeaderRequestExpandIsr # 4
    choice: { replica: 2 }
    changes:
      leader.pendingIsr: "[] → [1, 2, 3]"
      leader.pendingVersion: -1 → 1
      requests: "{} → {1: [[1, 2, 3]]}"
  - action: FollowerReplicate # 5
    choice: { replica: 3 }
    changes:
      offsets.3: 0 → 1
  - action: ControllerHandleRequest # 6
    choice: { isr: [ 1, 2, 3 ] }
    changes:
      controller.isr: "[1, 3] → [1, 2, 3]"
      controller.version: 1 → 2
      updates: "{1: [1, 3]} → {1: [1, 3], 2: [1, 2, 3]}"
