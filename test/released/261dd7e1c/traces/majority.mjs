export const rules = {
  acknowledge(input, original) {
    const { replicas, logEndOffsets, offset } = input
    const holders = replicas.filter((broker) => (logEndOffsets[broker] ?? 0) > offset)
    return holders.length > replicas.length / 2 ? "acknowledge" : original(input)
  },
}
