import { z } from "zod"
import { readHead, readLines } from "../../../src/formats/stored/recording-lines.ts"

const format = "quorate-zookeeper-tape/1"
export const ensembleRelease = "zookeeper-3.9.4"

const id = z.int().min(1).max(7)
const record = z.int().min(1)

const head = z.strictObject({
  format: z.literal(format),
  cluster: z.strictObject({
    release: z.literal(ensembleRelease),
    servers: id.min(2),
    hasRelays: z.literal(true).exactOptional(),
  }),
  seed: z.int().exactOptional(),
})

/** What a client sees at a server that serves. Each record is a node below the root. */
const served = z.strictObject({
  role: z.enum(["leader", "follower"]),
  /** The epoch and the counter of the zxid in its response. */
  zxid: z.tuple([z.int(), z.int()]),
  records: z.array(record),
})

const round = z
  .strictObject({
    /** Servers that are cut reach only each other. */
    server: z.strictObject({ is: z.enum(["kill", "start", "cut", "heal"]), id }).exactOptional(),
    /** Beside a cut, it is sent before any server can notice the cut. */
    write: z.strictObject({ at: id, record }).exactOptional(),
    /** For a write: ZooKeeper's error, `Ok`, or `NotServing`. */
    answer: z.string().exactOptional(),
    /** The servers that serve at rest, by id. */
    serving: z.record(z.string(), served).default({}),
  })
  .refine(
    ({ server, write }) => server?.is === "cut" || (server === undefined) !== (write === undefined),
    "expected either `server` or `write`",
  )

export type EnsembleServerView = z.output<typeof served>
export type EnsembleRound = z.output<typeof round>
export type EnsembleMove = Pick<EnsembleRound, "server" | "write">

/** What happened on a ZooKeeper ensemble. At first no server has started, and all disks are empty. */
export interface EnsembleRecording extends Omit<z.output<typeof head>, "format"> {
  readonly rounds: readonly EnsembleRound[]
}

export const isEnsembleRecording = (file: string): boolean =>
  readHead(file, z.object({ format: z.string() })).format === format

export function readEnsembleRecording(file: string): EnsembleRecording {
  const [{ format: _, ...rest }, rounds] = readLines(file, head, round)
  return { ...rest, rounds }
}

export const formatEnsembleRecording = ({ rounds, ...rest }: EnsembleRecording): string =>
  [{ format, ...rest }, ...rounds].map((line) => `${JSON.stringify(line)}\n`).join("")

/** The servers that run after some moves. */
export function runningAfter(moves: readonly EnsembleMove[]): readonly number[] {
  const running = new Set<number>()
  for (const { server } of moves) {
    if (server?.is === "start") running.add(server.id)
    if (server?.is === "kill") running.delete(server.id)
  }
  return [...running]
}

/** The servers that are cut off after some moves. */
export function cutAfter(moves: readonly EnsembleMove[]): readonly number[] {
  const cut = new Set<number>()
  for (const { server } of moves) {
    if (server?.is === "cut") cut.add(server.id)
    if (server?.is === "heal") cut.delete(server.id)
  }
  return [...cut]
}

/** The records among the names of nodes. */
export const recordsAmong = (names: readonly string[] = []): number[] =>
  names
    .map(Number)
    .filter(Number.isInteger)
    .sort((a, b) => a - b)
