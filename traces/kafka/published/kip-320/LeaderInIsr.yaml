# Violated: There is a leader, and it is in the ISR. This is false from the start, because a partition starts without a leader. Wrong here: a partition starts without a leader, as in all these specifications
# The trace has 0 steps.
# See it happen: quorate replay traces/kafka/published/kip-320/LeaderInIsr.yaml

format: quorate-trace/2
property: LeaderInIsr
says: "There is a leader, and it is in the ISR. This is false from the start, because a partition starts without a leader. Wrong here: a partition starts without a leader, as in all these specifications"
model: kafka/published/kip-320
baseline: defaults-2026
config: {}
found: { by: random, seed: 1, path: "0", runs: 1, steps: 0, shortest: true }
where: { leader: null, isr: [ 1, 2, 3 ] }
steps: []
