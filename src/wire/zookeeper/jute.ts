import { ByteReader, ByteWriter } from "../bytes.ts"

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

  buffer(value: Buffer): this {
    return this.int(value.length).bytes(value)
  }

  text(value: string): this {
    return this.buffer(Buffer.from(value))
  }

  texts(values: readonly string[]): this {
    this.int(values.length)
    for (const value of values) this.text(value)
    return this
  }
}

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

  /** A length of -1 means null, which we read as empty. */
  buffer(): Buffer {
    return this.bytes(Math.max(0, this.int()))
  }

  text(): string {
    return this.buffer().toString("utf8")
  }

  texts(): readonly string[] {
    return Array.from({ length: Math.max(0, this.int()) }, () => this.text())
  }
}
