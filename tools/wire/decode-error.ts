/** Bytes from the other side are not what the protocol allows. The message says where, and what is wrong. */
export class DecodeError extends Error {}

/** Reads a part of a message, and puts its name before the message of a `DecodeError`. */
export function decodePart<Value>(part: string, read: () => Value): Value {
  try {
    return read()
  } catch (error) {
    throw prefixError(part, error)
  }
}

/** Puts the name of a part before the message of a caught `DecodeError`, and returns the error. Other errors stay as they are. */
export function prefixError(part: string, error: unknown): unknown {
  if (error instanceof DecodeError) error.message = `${part}: ${error.message}`
  return error
}

/** About what an entry of a list takes in memory. On the wire it may take one byte. */
const bytesOfEntry = 128

/** The memory that one message may take when it is read. A few bytes can announce, or unpack to, gigabytes. */
export class DecodeBudget {
  readonly #megabytes: number
  left: number

  constructor(megabytes: number) {
    this.#megabytes = megabytes
    this.left = megabytes * 2 ** 20
  }

  overflow(): DecodeError {
    return new DecodeError(`it needs more than ${this.#megabytes} MiB of memory`)
  }

  take(bytes: number): void {
    if (bytes > this.left) throw this.overflow()
    this.left -= bytes
  }

  takeEntries(count: number): void {
    this.take(count * bytesOfEntry)
  }

  keep(bytes: Buffer): Buffer {
    this.take(bytes.length)
    return bytes
  }

  list<Entry>(count: number, read: () => Entry): Entry[] {
    if (count < 0) throw new DecodeError(`a count is ${count}`)
    this.takeEntries(count)
    const entries: Entry[] = []
    while (entries.length < count) entries.push(read())
    return entries
  }
}
