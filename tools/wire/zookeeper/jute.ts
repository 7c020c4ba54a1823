import { ByteReader, ByteWriter } from "../bytes.ts"
import { DecodeBudget } from "../decode-error.ts"

/** ZooKeeper's serialization: numbers of fixed size, and texts and lists with their length before them. */
export class JuteWriter extends ByteWriter {
  int(value: number): this {
    return this.number("int32", value)
  }

  long(value: number): this {
    return this.number("int64", value)
  }

  bool(value: boolean): this {
    return this.number("int8", value ? 1 : 0)
  }

  buffer(value: Uint8Array | null): this {
    return value === null ? this.int(-1) : this.int(value.length).bytes(value)
  }

  text(value: string | null): this {
    return this.buffer(value === null ? null : Buffer.from(value))
  }

  texts(values: readonly string[]): this {
    return this.list(values, (value) => this.text(value))
  }

  list<Item>(items: readonly Item[], write: (item: Item) => void): this {
    this.int(items.length)
    for (const item of items) write(item)
    return this
  }
}

const megabytesOfList = 64

export class JuteReader extends ByteReader {
  int(): number {
    return this.number("int32")
  }

  long(): number {
    return this.number("int64")
  }

  bool(): boolean {
    return this.number("int8") !== 0
  }

  buffer(): Buffer | null {
    const length = this.int()
    return length === -1 ? null : this.bytes(length)
  }

  /** Reads null as empty. So does `texts`. */
  text(): string {
    return this.buffer()?.toString() ?? ""
  }

  texts(): readonly string[] {
    return this.list(() => this.text())
  }

  list<Item>(read: () => Item): readonly Item[] {
    const count = this.int()
    return count === -1 ? [] : new DecodeBudget(megabytesOfList).list(count, read)
  }
}
