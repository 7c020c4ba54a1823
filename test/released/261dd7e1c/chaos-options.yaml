command: node app.mjs
input: orders
output: shipments
promise: order
property: exactly-once
patience: 20s
fault: kill,lose-answer
skip-fault: [delay-answer]
runs: 6
seed: 1
