/**
 * The server's half of Kafka's encoding: reading a request and writing a response. The client's half is in messages.ts.
 */
import { ByteReader, ByteWriter } from "../bytes.ts"
import { DecodeError } from "../decode-error.ts"
import { headerTags, type MessageStruct, readStruct, writeStruct } from "./codec.ts"
import { errorCode } from "./errors.ts"
import { type Api, apis, encodingOf, newDecodeContext } from "./messages.ts"

export interface ReceivedRequest {
  readonly api: Api
  readonly version: number
  readonly id: number
  readonly request: MessageStruct
}

const apisByKey = new Map(Object.entries(apis).map(([api, { key }]) => [key as number, api as Api]))

/** Enough for a request about some 30,000 partitions. */
const megabytesMax = 4

/** Reads what `writeRequest` writes. Like Kafka, it ignores bytes after the last field. Throws only `DecodeError`. */
export function readRequest(message: Buffer): ReceivedRequest & { readonly clientId: string } {
  const from = new ByteReader(message)
  const key = from.number("int16")
  const version = from.number("int16")
  const id = from.number("int32")
  const api = apisByKey.get(key)
  if (api === undefined)
    throw new DecodeError(`the API with key ${key} is not served (see "What is missing" in docs/reference/serve.md)`)
  // A null client id has the length −1, and is read as empty.
  const clientId = from.utf8(Math.max(from.number("int16"), 0))
  if (version < 0 || version > apis[api].versions[1]) {
    // A client learns the versions from the refusal of this request.
    if (api === "ApiVersions") return { api, version, id, clientId, request: {} }
    throw new DecodeError(`${api} has no known version ${version}`)
  }
  const reading = newDecodeContext(api, version, megabytesMax)
  readStruct(from, headerTags, reading)
  return { api, version, id, clientId, request: readStruct(from, apis[api].request, reading) }
}

/** Writes the length, the id, and what `readResponse` reads. */
export function writeResponse({ api, version, id }: Omit<ReceivedRequest, "request">, response: MessageStruct): Buffer {
  // The response to ApiVersions has no tags in its header, and its refusal has version 0, so that every client can read
  // it (KIP-511).
  const isHandshake = api === "ApiVersions"
  const encoding = encodingOf(api, isHandshake && response.errorCode === errorCode("UNSUPPORTED_VERSION") ? 0 : version)
  // The 0 is a placeholder for the length.
  const to = new ByteWriter().number("int32", 0).number("int32", id)
  if (!isHandshake) writeStruct(to, headerTags, {}, encoding)
  writeStruct(to, apis[api].response, response, encoding)
  const message = to.done()
  message.writeInt32BE(message.length - 4)
  return message
}
