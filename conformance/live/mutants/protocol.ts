import { Readable } from "node:stream"
import type { Api } from "../../../tools/wire/kafka/messages.ts"
import { newBatch } from "../../../tools/wire/kafka/records/batch.ts"
import { writeBatches } from "../../../tools/wire/kafka/records.ts"
import {
  editResponse,
  type FilterHook,
  type FilterHooks,
  fetchedPartitions,
  type ServerMutant,
} from "../server-mutant.ts"

const rule = "requests-are-answered"
const features = ["fetch"]

function newProtocolMutant(wrong: string, shows: RegExp, hooks: FilterHooks): ServerMutant {
  return { rule, features, wrong, shows, hooks: () => hooks }
}

/** A hook that sends other bytes in place of the right response, its length and its id. */
function editBytes<A extends Api>(edit: (bytes: Buffer) => Buffer): FilterHook<A> {
  return async ({ forward, bytesOf }) => edit(bytesOf((await forward()) as never))
}

function int32(value: number): Buffer {
  const bytes = Buffer.alloc(4)
  bytes.writeInt32BE(value)
  return bytes
}

const withLength = (...parts: readonly Buffer[]): Buffer =>
  Buffer.concat([int32(Buffer.concat(parts).length), ...parts])

/** The longest length that there is, and as many bytes. */
function* gigabytes(): Generator<Buffer> {
  yield int32(2 ** 31 - 1)
  for (let count = 0; count < 2048; count += 1) yield Buffer.alloc(2 ** 20)
}

/** Servers that hang, close, or send something that is no response. */
export const protocolMutants: readonly ServerMutant[] = [
  newProtocolMutant("never answers a write", /no response within/, { Produce: () => "silence" }),
  newProtocolMutant("closes the connection at a write", /closed the connection/, { Produce: () => "close" }),
  newProtocolMutant("stops in the middle of a response", /no response within/, {
    Produce: editBytes((bytes) => bytes.subarray(0, -1)),
  }),
  newProtocolMutant("answers in HTTP", /as text: "HTTP"/, {
    Produce: () => Buffer.from("HTTP/1.1 400 Bad Request\r\n\r\n"),
  }),
  newProtocolMutant("announces a negative length", /a message of -1 bytes/, { Produce: () => int32(-1) }),
  newProtocolMutant("streams gigabytes", /2147483647 bytes, above the limit/, {
    Produce({ socket }) {
      Readable.from(gigabytes(), { objectMode: false }).pipe(socket)
      return "silence"
    },
  }),
  newProtocolMutant("answers twice", /which matches no in-flight request/, {
    Produce: editBytes((bytes) => Buffer.concat([bytes, bytes])),
  }),
  newProtocolMutant("answers with a wrong id", /correlation id -7/, {
    Produce: editBytes((bytes) => withLength(int32(-7), bytes.subarray(8))),
  }),
  newProtocolMutant("answers nonsense", /a message that cannot be read/, {
    Produce: editBytes((bytes) => withLength(bytes.subarray(4, 8), Buffer.alloc(100, 0xff))),
  }),
  {
    ...newProtocolMutant("sends a field too many", /after the last field: 4/, {
      Produce: editBytes((bytes) => withLength(bytes.subarray(4), int32(0))),
    }),
    rule: "answers-end-with-their-last-field",
  },
  newProtocolMutant("leaves the topic out of an answer", /no entry for partition/, {
    Produce: editResponse(({ responses }) => responses.pop()),
  }),
  newProtocolMutant("changes the end of a batch, and keeps its CRC", /states the CRC/, {
    Fetch: editResponse((response) =>
      fetchedPartitions(response).map(({ records }) => records?.length && records.fill(0xff, records.length - 1)),
    ),
  }),
  {
    rule,
    features,
    wrong: "sends a batch that unpacks to more than a client can hold",
    shows: /gzip: it needs more than 64 MiB/,
    hooks() {
      const records = writeBatches([
        newBatch([{ value: Buffer.alloc(2 ** 26), timestamp: 0 }], { compression: "gzip" }),
      ])
      return {
        Fetch: editResponse((response) =>
          fetchedPartitions(response).map((partition) => Object.assign(partition, { records })),
        ),
      }
    },
  },
]
