export const demoHelp = `quorate demo

A tour in a few seconds: what three brokers survive, why four ZooKeeper servers are no better than three, a small
cluster in which every state is searched, a famous bug (KIP-101) with the steps that lead to it, the same steps
under the current rule, and a split brain.

Example
$ quorate demo`
