model: consumer-groups
about: Why does my group skip records when a second consumer joins?
otherBudgets: 0
config:
  kafka: { topics: { orders: { partitions: 1 } } }
  consumers: { a: {}, b: { starts: later } }
  group: { auto.offset.reset: latest, enable.auto.commit: false }
  budgets: { records: 1, consumerStarts: 1 }
  prompt: [log, requests, answers, callbacks, heartbeats]
properties: [groups-skip-nothing]
run: { engine: exhaustive }
