// Lists the recordings in `spec/tapes`.

import { existsSync, readdirSync } from "node:fs"
import { join } from "node:path"
import * as z from "zod"
import { readHead } from "../stored/recording-lines.ts"
import { systemOf } from "./kafka-mode.ts"

/** A recording that the package keeps. The tests compare the model with it. */
export interface StoredRecording {
  /** Its path in `spec/tapes`. */
  readonly name: string
  readonly file: string
  readonly release: string
  /** The model that follows it. */
  readonly system: "kraft" | "cluster" | "zookeeper"
}

/** A recording of ZooKeeper alone has no mode. */
const head = z.object({
  cluster: z.object({ release: z.string(), mode: z.enum(["kraft", "zookeeper"]).optional() }),
})

export function listStoredRecordings(root: string): readonly StoredRecording[] {
  const folder = join(root, "spec", "tapes")
  const names = existsSync(folder) ? readdirSync(folder, { recursive: true, encoding: "utf8" }) : []
  return names
    .filter((name) => /\.jsonl(\.gz)?$/.test(name))
    .sort()
    .map((name) => {
      const file = join(folder, name)
      const { release, mode } = readHead(file, head).cluster
      return { name, file, release, system: mode === undefined ? "zookeeper" : systemOf(mode) }
    })
}
