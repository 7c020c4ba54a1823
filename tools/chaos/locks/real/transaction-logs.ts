import { closeSync, existsSync, openSync, readdirSync, readSync } from "node:fs"
import { join } from "node:path"
import { cached } from "../../../../src/support/collections.ts"
import { type LoggedTransaction, readTransaction } from "../../../wire/zookeeper/transactions.ts"

const fileHeaderBytes = 16
/** An entry has a checksum, a length, the transaction and an end mark. Zeros follow the last one. */
const checksumBytes = 8
const entryHeaderBytes = checksumBytes + 4
const endMark = 0x42

function readBytes(descriptor: number, position: number, count: number): Buffer {
  const bytes = Buffer.alloc(count)
  readSync(descriptor, bytes, 0, count, position)
  return bytes
}

/**
 * Follows the transaction logs of an ensemble. A majority logs each transaction before any client can learn of it. So,
 * unlike a watch, a read of the logs is never behind the application, and it needs neither a quorum nor permissions.
 */
export class TransactionLogs {
  readonly #folders: readonly string[]
  readonly #offsets = new Map<string, number>()
  /** The folders that have each zxid. */
  readonly #copies = new Map<number, Set<string>>()

  constructor(dataFolders: readonly string[]) {
    this.#folders = dataFolders.map((one) => join(one, "version-2"))
  }

  /** The transactions that have reached a majority since the last call, in order. */
  readCommitted(): readonly LoggedTransaction[] {
    const majority = Math.floor(this.#folders.length / 2) + 1
    const committed: LoggedTransaction[] = []
    for (const folder of this.#folders.filter((one) => existsSync(one))) {
      const files = readdirSync(folder).filter((name) => name.startsWith("log."))
      for (const transaction of files.flatMap((name) => this.#readNew(join(folder, name)))) {
        const copies = cached(this.#copies, transaction.zxid, () => new Set<string>())
        if (!copies.has(folder) && copies.size + 1 === majority) committed.push(transaction)
        copies.add(folder)
      }
    }
    return committed.sort((one, other) => one.zxid - other.zxid)
  }

  #readNew(file: string): readonly LoggedTransaction[] {
    const transactions: LoggedTransaction[] = []
    let descriptor: number | undefined
    try {
      descriptor = openSync(file, "r")
      for (;;) {
        const offset = this.#offsets.get(file) ?? fileHeaderBytes
        const length = readBytes(descriptor, offset, entryHeaderBytes).readInt32BE(checksumBytes)
        const entry = readBytes(descriptor, offset + entryHeaderBytes, length + 1)
        if (length === 0 || entry[length] !== endMark) return transactions
        transactions.push(readTransaction(entry))
        this.#offsets.set(file, offset + entryHeaderBytes + entry.length)
      }
    } catch (error) {
      // A deposed leader deletes a log that has only uncommitted transactions.
      if ((error as NodeJS.ErrnoException).code === "ENOENT") return []
      throw error
    } finally {
      if (descriptor !== undefined) closeSync(descriptor)
    }
  }
}
