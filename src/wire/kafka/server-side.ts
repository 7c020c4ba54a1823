import { ByteReader, ByteWriter, readAll } from "../bytes.ts"
import { readStruct, type Struct, writeStruct } from "./codec.ts"
import { type Api, apis, encodingOf, readingOf } from "./messages.ts"

export interface Received {
  readonly api: Api
  readonly version: number
  readonly id: number
  readonly request: Struct
}

/** Reads what `writeRequest` writes. */
export function readRequest(message: Buffer): Received {
  const from = new ByteReader(message)
  const [key, version, id] = [from.number("int16"), from.number("int16"), from.number("int32")]
  const api = (Object.keys(apis) as Api[]).find((name) => apis[name].key === key)
  if (api === undefined) throw new Error(`No API has the key ${key}.`)
  from.bytes(from.number("int16")) // client id
  const reading = readingOf(api, version)
  readStruct(from, {}, reading) // tags of the header
  const request = readAll(from.bytes(from.left), (body) => readStruct(body, apis[api].request, reading))
  return { api, version, id, request }
}

/** Writes the length, the id, and what `readAnswer` reads. */
export function writeAnswer({ api, version, id }: Omit<Received, "request">, answer: Struct): Buffer {
  const isHandshake = api === "ApiVersions"
  const encoding = encodingOf(api, isHandshake && answer.errorCode ? 0 : version)
  const to = new ByteWriter().number("int32", id)
  if (!isHandshake) writeStruct(to, {}, {}, encoding) // tags of the header
  writeStruct(to, apis[api].answer, answer, encoding)
  const message = to.done()
  return new ByteWriter().number("int32", message.length).bytes(message).done()
}
