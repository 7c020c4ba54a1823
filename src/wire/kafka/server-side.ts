import { ByteReader, ByteWriter } from "../bytes.ts"
import { Garbled } from "../garbled.ts"
import { headerTags, readStruct, type Struct, writeStruct } from "./codec.ts"
import { errorCode } from "./errors.ts"
import { type Api, apis, encodingOf, readingOf } from "./messages.ts"

export interface Received {
  readonly api: Api
  readonly version: number
  readonly id: number
  readonly request: Struct
}

const apisByKey = new Map(Object.entries(apis).map(([api, { key }]) => [key as number, api as Api]))

/** Enough for a request about some 30,000 partitions. */
const megabytesMax = 4

/** Reads what `writeRequest` writes. Like Kafka, it ignores bytes after the last field. Throws only `Garbled`. */
export function readRequest(message: Buffer): Received & { readonly clientId: string } {
  const from = new ByteReader(message)
  const key = from.number("int16")
  const version = from.number("int16")
  const id = from.number("int32")
  const api = apisByKey.get(key)
  if (api === undefined)
    throw new Garbled(`the API with key ${key} is not served (see "What is missing" in docs/reference/serve.md)`)
  const clientId = from.utf8(Math.max(from.number("int16"), 0))
  if (version < 0 || version > apis[api].versions[1]) {
    // A client learns the versions from the refusal of this request.
    if (api === "ApiVersions") return { api, version, id, clientId, request: {} }
    throw new Garbled(`${api} has no known version ${version}`)
  }
  const reading = readingOf(api, version, megabytesMax)
  readStruct(from, headerTags, reading)
  return { api, version, id, clientId, request: readStruct(from, apis[api].request, reading) }
}

/** Writes the length, the id, and what `readAnswer` reads. */
export function writeAnswer({ api, version, id }: Omit<Received, "request">, answer: Struct): Buffer {
  const isHandshake = api === "ApiVersions"
  const encoding = encodingOf(api, isHandshake && answer.errorCode === errorCode("UNSUPPORTED_VERSION") ? 0 : version)
  const to = new ByteWriter().number("int32", 0).number("int32", id)
  if (!isHandshake) writeStruct(to, headerTags, {}, encoding)
  writeStruct(to, apis[api].answer, answer, encoding)
  const message = to.done()
  message.writeInt32BE(message.length - 4)
  return message
}
