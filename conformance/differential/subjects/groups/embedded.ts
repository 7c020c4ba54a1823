import { ByteWriter } from "../../../../tools/wire/bytes.ts"
import { type MessageStruct, writeStruct } from "../../../../tools/wire/kafka/codec.ts"
import { array, bytes, int32, string, structs, type WireFields } from "../../../../tools/wire/kafka/fields.ts"

// The bytes that classic consumers embed in JoinGroup and SyncGroup. They do not come from the server's codec, which is under test.

const partitions = structs({ topic: string, partitions: array(int32) })
const userData = bytes.nullable()

function encode(fields: WireFields, version: number, value: MessageStruct): Buffer {
  const to = new ByteWriter().number("int16", version)
  writeStruct(to, fields, value, { version: Math.max(version, 0), isFlexible: false })
  return to.done()
}

/** `form` is a version, or a way to be unreadable. */
export function encodeSubscription(
  form: number | "cut" | "text" | "",
  topics: readonly string[],
  owned: typeof partitions.fallback,
): Buffer {
  if (form === "cut") return encodeSubscription(3, topics, owned).subarray(0, -1)
  if (typeof form === "string") return Buffer.from(form)
  const fields = {
    topics: array(string),
    userData,
    owned: partitions.since(1),
    generation: int32.since(2),
    rackId: string.since(3),
  }
  return encode(fields, form, { topics, owned, rackId: "rack" })
}

export function encodeAssignment(
  form: "plain" | "withUserData" | "text" | "",
  assigned: typeof partitions.fallback,
): Buffer {
  if (form === "text" || form === "") return Buffer.from(form)
  return encode({ assigned: partitions, userData }, 1, {
    assigned,
    userData: form === "plain" ? null : Buffer.from("own"),
  })
}
