// The failures that a check goes on past. Each is a saved run, which is replayed first to see whether it still fails as its file says.
//
// Invariants: a file that passes now, or fails in another way, matches nothing. In doubt a failure is new, because one more file costs
// less than a hidden bug.

import { readdirSync, statSync } from "node:fs"
import { join } from "node:path"
import { groupBy } from "../../support/collections.ts"
import { invariant, QuorateError } from "../../support/errors.ts"
import { describeFileError } from "../../support/file.ts"
import { formatList } from "../../support/text.ts"
import { slowClockProblem } from "../nodes/recovery/recover.ts"
import type { NodeEvent } from "../protocol/node-types.ts"
import { RuleViolation } from "../protocol/rules.ts"
import type { KnownFailure } from "../protocol/types.ts"
import {
  type AdapterEvents,
  type AdapterFinding,
  type AdapterRun,
  type FinishedAdapterRun,
  toFinding,
} from "../result/finished-run.ts"
import type { SavedFailure } from "./saved-run.ts"
import { formatSymptom, haveSameSymptom } from "./symptom.ts"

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

/**
 * By event: the trigger that it stands for. A failure matches a known one only if its run has all the triggers of the
 * known run. Elections, writes and network faults are in nearly every run, so they tell nothing.
 */
const triggers: Readonly<Record<string, readonly string[]>> = {
  crash: ["a crash"],
  powerLoss: ["a crash", "a power loss"],
  snapshot: ["a snapshot"],
  transferLeadership: ["a leadership transfer"],
  addVoter: ["a voter change"],
  removeVoter: ["a voter change"],
  changeVoters: ["a voter change"],
  addLearner: ["a learner"],
  hold: ["a held queue"],
  writeAcks1: ["a write with acks=1"],
  reassign: ["a reassignment"],
  setMinIsr: ["a change of min ISR"],
  setUncleanElection: ["unclean elections"],
}

const listTriggers = ({ events }: AdapterRun): readonly string[] => [...new Set(events.flatMap(listEventTriggers))]

function listEventTriggers(event: AdapterEvents[number]): readonly string[] {
  // Only the events of single nodes have an `id`.
  const { name, cut, finishes = [] }: Partial<NodeEvent> = "id" in event ? event : {}
  return [
    ...[event.op, ...finishes].flatMap((op) => triggers[op] ?? []),
    ...(name === undefined ? [] : [`the step ${name}`]),
    ...(cut === undefined ? [] : ["links that stay cut"]),
  ]
}

/** Whether a replay has the failure that its file names. */
const failsAsSaved = ({ failure }: FinishedAdapterRun, { violated, symptom }: SavedFailure): boolean =>
  failure instanceof RuleViolation &&
  (violated === undefined || violated === failure.rule) &&
  (symptom === undefined || symptom === formatSymptom(failure))

interface KnownEntry {
  readonly file: string
  readonly saved: SavedFailure
  readonly reproduces: boolean
  readonly replayed: FinishedAdapterRun
  runs: number
  cutShort: number
}

/**
 * A node's own assertion or panic identifies its bug, and so does a stall that ends with equal clocks. For other failures the
 * triggers must match too, because many bugs can lose a write in the same way.
 */
const namesItsCause = ({ failure }: FinishedAdapterRun): boolean =>
  failure instanceof RuleViolation && (failure.rule === "no-node-fails" || failure.problem === slowClockProblem)

function listMissingTriggers(run: AdapterRun, known: AdapterRun): readonly string[] {
  const present = listTriggers(run)
  return listTriggers(known).filter((trigger) => !present.includes(trigger))
}

/**
 * The run without its snapshots, and with crashes in place of its power losses, as far as the known run has none. Unlike
 * other events, these can be left out without changing who leads. So if the failure disappears with them, they are
 * probably its cause, and it is another bug. Undefined if the run has nothing to leave out.
 */
function withoutDiskEvents(run: AdapterRun, known: AdapterRun): AdapterRun | undefined {
  if (run.subject !== "nodes") return undefined
  const isExtra = (op: string): boolean =>
    (op === "snapshot" || op === "powerLoss") && !known.events.some((event) => event.op === op)
  if (!run.events.some(({ op }) => isExtra(op))) return undefined
  const events = run.events.flatMap((event): readonly NodeEvent[] => {
    if (!isExtra(event.op)) return [event]
    return event.op === "powerLoss" ? [{ ...event, op: "crash" }] : []
  })
  return { ...run, events }
}

type MakeRun = (run: AdapterRun) => Promise<FinishedAdapterRun>

async function isSameBug(found: FinishedAdapterRun, known: AdapterRun, makeRun: MakeRun): Promise<boolean> {
  if (listMissingTriggers(found.run, known).length > 0) return false
  const plainer = withoutDiskEvents(found.run, known)
  return plainer === undefined || haveSameSymptom(await makeRun(plainer), found)
}

/** What known failures did to one run. */
export interface KnownHits {
  /** The files of all known failures that the run has hit. */
  readonly files: readonly string[]
  /** The files of the known failure that ended the run, if one did. */
  readonly endedBy: readonly string[]
}

export class KnownFailures {
  /** The runs that a known failure has ended. */
  cutShortCount = 0
  readonly #entries: KnownEntry[] = []

  add(file: string, saved: SavedFailure, replayed: FinishedAdapterRun): void {
    this.#entries.push({ file, saved, reproduces: failsAsSaved(replayed, saved), replayed, runs: 0, cutShort: 0 })
  }

  /** The replays that fail in another way than their file says. */
  listChanged(): readonly Pick<KnownEntry, "file" | "replayed">[] {
    return this.#entries.filter(({ reproduces, replayed }) => !reproduces && replayed.failure !== undefined)
  }

  /** The files that name no rule, and have matched a failure all the same. */
  listUnnamed(): readonly string[] {
    return this.#entries.flatMap(({ file, saved, runs }) => (runs > 0 && saved.violated === undefined ? file : []))
  }

  /** The known files that have the failure of this run. If several fit, those with the fewest triggers. */
  async match(finished: FinishedAdapterRun, makeRun: MakeRun): Promise<readonly string[]> {
    const alike = this.#listAlike(finished)
    if (namesItsCause(finished)) return alike.map(({ file }) => file)
    const byNeeds = groupBy(alike, ({ replayed }) => listTriggers(replayed.run).length)
    for (const [, entries] of [...byNeeds].sort(([a], [b]) => a - b)) {
      const files: string[] = []
      for (const { file, replayed } of entries) if (await isSameBug(finished, replayed.run, makeRun)) files.push(file)
      if (files.length > 0) return files
    }
    return []
  }

  /** Says why a new failure is not the known one that it looks like. */
  explainMismatches(finished: FinishedAdapterRun): readonly string[] {
    return this.#listAlike(finished).map(({ file, replayed }) => {
      const missing = listMissingTriggers(finished.run, replayed.run)
      const difference =
        missing.length > 0
          ? `with ${formatList(missing)}`
          : `without ${formatList(listMissingTriggers(replayed.run, finished.run))}`
      return `${file} fails in the same way, but ${difference}. If both runs show the same bug, list both as known.`
    })
  }

  count({ files, endedBy }: KnownHits): void {
    if (endedBy.length > 0) this.cutShortCount += 1
    for (const entry of this.#entries) {
      if (files.includes(entry.file)) entry.runs += 1
      if (endedBy.includes(entry.file)) entry.cutShort += 1
      invariant(entry.reproduces || entry.runs === 0, "a known run without its failure has matched one")
    }
  }

  list(): readonly KnownFailure[] {
    return this.#entries.map(({ file, reproduces, replayed: { failure }, runs, cutShort }) => ({
      file,
      reproduces,
      ...(failure instanceof RuleViolation && { rule: failure.rule, detail: failure.message }),
      runs,
      cutShort,
    }))
  }

  /** Those that some run has hit. Each is a known bug, which has its file for a name. */
  listFindings(): readonly AdapterFinding[] {
    return this.#entries.flatMap(({ file, replayed, runs }) =>
      runs > 0 && replayed.failure instanceof RuleViolation
        ? { ...toFinding(replayed, replayed.failure, file), cause: { kind: "known-bug", id: file } }
        : [],
    )
  }

  #listAlike(finished: FinishedAdapterRun): readonly KnownEntry[] {
    return this.#entries.filter(({ reproduces, replayed }) => reproduces && haveSameSymptom(replayed, finished))
  }
}
