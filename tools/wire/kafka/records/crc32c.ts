import CRC32C from "crc-32/crc32c.js"

/** The CRC-32C of record batches, as an unsigned number. Node's zlib has only the plain CRC-32 of the old message sets. */
export const crc32c = (bytes: Buffer): number => CRC32C.buf(bytes) >>> 0
