/** Four tables of 256 sums. Each further one has the sums with one more zero after the byte. */
const tables = Int32Array.from({ length: 1024 }, (_, index) => {
  let sum = index & 255
  for (let bits = 8 + 8 * (index >> 8); bits > 0; bits -= 1) sum = sum & 1 ? (sum >>> 1) ^ 0x82f63b78 : sum >>> 1
  return sum
})

const sumOf = (table: number, byte: number): number => tables[(table << 8) | (byte & 255)] as number

/** Node's zlib has only the other CRC-32. This takes four bytes at a time. */
export function crc32c(bytes: Buffer): number {
  const words = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  let sum = -1
  let at = 0
  for (; at + 4 <= bytes.length; at += 4) {
    sum ^= words.getInt32(at, true)
    sum = sumOf(3, sum) ^ sumOf(2, sum >> 8) ^ sumOf(1, sum >> 16) ^ sumOf(0, sum >> 24)
  }
  for (; at < bytes.length; at += 1) sum = sumOf(0, sum ^ words.getUint8(at)) ^ (sum >>> 8)
  return ~sum >>> 0
}
