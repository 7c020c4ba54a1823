// The failures that a check goes on past. Each is a saved run, which is replayed first to learn how it fails with this adapter.
//
// Invariants: a file that does not fail now matches nothing. In doubt a failure is new, because one more file costs less than a hidden bug.

import { readdirSync, statSync } from "node:fs"
import { join } from "node:path"
import { QuorateError } from "../support/errors.ts"
import { describeFileError } from "../support/file.ts"
import { formatList } from "../support/text.ts"
import type { AdapterRun, FinishedAdapterRun } from "./finished-run.ts"
import { RuleViolation } from "./rules.ts"
import { haveSameSymptom } from "./symptom.ts"
import type { KnownFailure } from "./types.ts"

/** A folder stands for its JSON files. */
export function listKnownFiles(paths: readonly string[]): readonly string[] {
  return [...new Set(paths.flatMap((path) => listFolder(path) ?? path))]
}

function listFolder(path: string): readonly string[] | undefined {
  let names: readonly string[]
  try {
    if (!statSync(path).isDirectory()) return undefined
    names = readdirSync(path).filter((name) => name.endsWith(".json"))
  } catch (cause) {
    throw new QuorateError("FILE", `${path}: ${describeFileError(cause)}`, { cause })
  }
  if (names.length === 0) throw new QuorateError("FILE", `${path}: expected saved runs, found no .json file`)
  return names.toSorted().map((name) => join(path, name))
}

/** The events that lead into code of their own. Elections, writes and network faults are in nearly every run, so they tell nothing. */
const triggers: Readonly<Record<string, readonly string[]>> = {
  crash: ["a crash"],
  powerLoss: ["a crash", "a power loss"],
  snapshot: ["a snapshot"],
  transferLeadership: ["a leadership transfer"],
  addVoter: ["a voter change"],
  removeVoter: ["a voter change"],
  writeAcks1: ["a write with acks=1"],
  reassign: ["a reassignment"],
  setMinIsr: ["a change of min ISR"],
  setUncleanElection: ["unclean elections"],
}

const listTriggers = ({ events }: AdapterRun): readonly string[] => [
  ...new Set(events.flatMap(({ op }) => triggers[op] ?? [])),
]

interface KnownEntry {
  readonly file: string
  readonly replayed: FinishedAdapterRun
  runs: number
  cutShort: number
}

/** Many bugs can lose a write in the same way, so a run must also have what the saved one needs. A node's own message says enough. */
function listMissingTriggers({ replayed }: KnownEntry, run: AdapterRun): readonly string[] {
  if (replayed.failure instanceof RuleViolation && replayed.failure.rule === "no-node-fails") return []
  const present = listTriggers(run)
  return listTriggers(replayed.run).filter((trigger) => !present.includes(trigger))
}

/** What known failures did to one run. */
export interface KnownHits {
  readonly files: readonly string[]
  /** Those of the failure that ended the run. */
  readonly endedBy: readonly string[]
}

export class KnownFailures {
  /** The runs that a known failure has ended. */
  cutShortCount = 0
  readonly #entries: KnownEntry[] = []

  add(file: string, replayed: FinishedAdapterRun): void {
    this.#entries.push({ file, replayed, runs: 0, cutShort: 0 })
  }

  /** The files that have the failure of this run. */
  match(finished: FinishedAdapterRun): readonly string[] {
    return this.#listAlike(finished)
      .filter((entry) => listMissingTriggers(entry, finished.run).length === 0)
      .map(({ file }) => file)
  }

  /** Says why a new failure is not the known one that it looks like. */
  explainMismatches(finished: FinishedAdapterRun): readonly string[] {
    return this.#listAlike(finished).map((entry) => {
      const missing = formatList(listMissingTriggers(entry, finished.run))
      return `${entry.file} fails in the same way, but with ${missing}. If both runs show the same bug, list both as known.`
    })
  }

  count({ files, endedBy }: KnownHits): void {
    if (endedBy.length > 0) this.cutShortCount += 1
    for (const entry of this.#entries) {
      if (files.includes(entry.file)) entry.runs += 1
      if (endedBy.includes(entry.file)) entry.cutShort += 1
    }
  }

  list(): readonly KnownFailure[] {
    return this.#entries.map(({ file, replayed: { failure }, runs, cutShort }) => ({
      file,
      reproduces: failure !== undefined,
      ...(failure instanceof RuleViolation && { rule: failure.rule, detail: failure.message }),
      runs,
      cutShort,
    }))
  }

  #listAlike(finished: FinishedAdapterRun): readonly KnownEntry[] {
    return this.#entries.filter(({ replayed }) => haveSameSymptom(replayed, finished))
  }
}
