import CRC32C from "crc-32/crc32c.js"

/** Node's zlib has only the other CRC-32. */
export const crc32c = (bytes: Buffer): number => CRC32C.buf(bytes) >>> 0
