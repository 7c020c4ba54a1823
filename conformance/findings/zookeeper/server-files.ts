// What a ZooKeeper server has written: its transaction log and its messages.
import { closeSync, openSync, readdirSync, readSync } from "node:fs"
import { join } from "node:path"

/** Whether a transaction log in this data directory names the path. Each file has 64 MB, but a run fills only its first bytes. */
export function hasLogged(dataDir: string, path: string): boolean {
  const folder = join(dataDir, "version-2")
  return readdirSync(folder).some((name) => name.startsWith("log.") && readStart(join(folder, name)).includes(path))
}

function readStart(file: string): Buffer {
  const start = Buffer.alloc(65_536)
  const descriptor = openSync(file, "r")
  try {
    readSync(descriptor, start)
    return start
  } finally {
    closeSync(descriptor)
  }
}

const packets: Readonly<Record<string, string>> = {
  "Getting a diff": "DIFF",
  "Getting a snapshot": "SNAP",
  "Truncating log": "TRUNC",
}
const learnerMessage = `(${Object.keys(packets).join("|")}) .* leader (0x\\w+)`

/** The packet that began a follower's latest synchronisation, such as `TRUNC 0x100000002`. */
export function findLastSynchronisation(messages: string): string {
  const [, message = "", zxid] = [...messages.matchAll(new RegExp(learnerMessage, "g"))].at(-1) ?? []
  return zxid === undefined ? "its leader" : `${packets[message]} ${zxid}`
}

/** A server's distinct messages on its own synchronisations, on digests, and on the use of its log for this learner. */
export function findSynchronisationLines(messages: string, learner: number): readonly string[] {
  const wanted = [
    learnerMessage,
    `Use txnlog and committedLog for peer sid: ${learner}`,
    "DIFF sync got .*",
    "Digests are not matching",
  ]
  return [...new Set(messages.match(new RegExp(wanted.join("|"), "g")))]
}
