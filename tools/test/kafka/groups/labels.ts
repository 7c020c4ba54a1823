import { ByteWriter } from "../../../wire/bytes.ts"

/** The bytes before the text: the version, an empty list of topics, and the length of the user data. */
const headerLength = 10

/**
 * A text as the user data of a consumer's subscription or assignment, in version 0 and without topics. Both have this
 * form. Kafka passes any bytes on, but other servers parse them.
 */
export function encodeLabel(text: string): Buffer {
  const data = Buffer.from(text)
  return new ByteWriter().number("int16", 0).number("int32", 0).number("int32", data.length).bytes(data).done()
}

export function decodeLabel(bytes: Buffer): string {
  const text = bytes.toString("utf8", headerLength)
  if (encodeLabel(text).equals(bytes)) return text
  return bytes.length === 0 ? "nothing" : `${bytes.length} other bytes`
}
