const mix = (value: number): number => Math.imul(value, 0x5bd1e995)

/** MurmurHash2 with Kafka's seed. */
function murmur2(bytes: Buffer): number {
  const rest = bytes.length % 4
  let hash = 0x9747b28c ^ bytes.length
  for (let at = 0; at < bytes.length - rest; at += 4) {
    const word = mix(bytes.readInt32LE(at))
    hash = mix(hash) ^ mix(word ^ (word >>> 24))
  }
  if (rest > 0) hash = mix(hash ^ bytes.readUIntLE(bytes.length - rest, rest))
  hash = mix(hash ^ (hash >>> 13))
  return hash ^ (hash >>> 15)
}

/** The partition that the Java producer chooses for a key. */
export const partitionOfKey = (key: Buffer, partitions: number): number => (murmur2(key) & 0x7fffffff) % partitions
