import { ZSTDDecoder } from "zstddec"
import { type DecodeBudget, DecodeError } from "../../decode-error.ts"
import { littleEndian, splitIntoBlocks } from "./blocks.ts"

/** The reference decoder, as WebAssembly. Node's zlib has zstd only from 22.15 on. */
const decoder = new ZSTDDecoder()

/** Must resolve before the first `readZstd`. A top-level await would keep CommonJS from loading this module. */
export function loadZstd(): Promise<void> {
  // zstddec reads its embedded code through `fetch` if there is one. That loads Node's HTTP client, and tests often mock it.
  const original = Object.getOwnPropertyDescriptor(globalThis, "fetch")
  Reflect.deleteProperty(globalThis, "fetch")
  try {
    return decoder.init()
  } finally {
    if (original !== undefined) Object.defineProperty(globalThis, "fetch", original)
  }
}

/** The magic number, no flags, and a window of 32 KB. */
const header = Buffer.from("28b52ffd0028", "hex")

/** Writes a frame of raw blocks: valid, but no shorter. A block begins with its length, its type and whether it is the last. */
export function writeZstd(bytes: Buffer): Buffer {
  const blocks = splitIntoBlocks(bytes).flatMap((block) => [littleEndian(block.length << 3, 3), block])
  return Buffer.concat([header, ...blocks, littleEndian(1, 3)])
}

/** The decoder reports each failure as an empty output. Kafka compresses no empty batch. */
export function readZstd(bytes: Buffer, budget: DecodeBudget): Buffer {
  const output = decoder.decode(bytes, budget.left + 1)
  if (output.length === 0) throw new DecodeError(`the frame is broken, or ${budget.overflow().message}`)
  return budget.keep(Buffer.from(output.buffer))
}
