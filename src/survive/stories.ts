import { replicaName } from "../model/broker/index.ts"
import type { Chapter } from "./runs/chapter.ts"
import { acknowledgedRecords, lostRecord, storedPartition } from "./runs/records.ts"
import { after, type Incident, type Run } from "./runs/run.ts"
import { partition } from "./runs/trial.ts"

/** The shortest stories that lose an acknowledged record: one in which no disk fails, and one in which a disk does. */
export interface Stories {
  readonly withDisks?: readonly Chapter[]
  readonly withoutDisk?: readonly Chapter[]
}

interface Node {
  readonly run: Run
  readonly hasWritten: boolean
  readonly hasLostDisk: boolean
}

/** Whether an acknowledged record is gone. */
export const hasLost = ({ trial, situation, hasLostMetadata }: Run): boolean =>
  lostRecord(trial, situation) !== undefined || (hasLostMetadata && acknowledgedRecords(situation).length > 0)

/**
 * Tries every order of one incident, then every order of two, and so on, with at most one write and one failed disk. So no shorter
 * order loses a record than the one that is found.
 */
export function shortestLosses(start: Run, incidents: readonly Incident[], most: number): Stories {
  const known = new Set<string>()
  const hasDisks = incidents.some(({ losesDisk }) => losesDisk)
  let found: Stories = {}
  let nodes: readonly Node[] = [{ run: start, hasWritten: false, hasLostDisk: false }]
  for (let length = 1; length <= most; length += 1) {
    const next: Node[] = []
    for (const node of nodes)
      for (const incident of incidents) {
        const kind = node.hasLostDisk || incident.losesDisk ? "withoutDisk" : "withDisks"
        if (found[kind] !== undefined || !canLose(node, incident, most - length)) continue
        const run = after(node.run, incident)
        if (run === undefined) continue
        const hasWritten = node.hasWritten || incident.does === "write"
        const reached = { run, hasWritten, hasLostDisk: kind === "withoutDisk" }
        if (hasLost(run)) found = { ...found, [kind]: run.story }
        else if (length < most && isNew(known, outline(reached))) next.push(reached)
      }
    nodes = next
    if (found.withDisks !== undefined && (!hasDisks || found.withoutDisk !== undefined)) break
  }
  return found
}

/** Only an acknowledged record can be lost, by an incident after it. So a story that has too few incidents left is not followed. */
function canLose({ run, hasWritten, hasLostDisk }: Node, { does, losesDisk }: Incident, left: number): boolean {
  if (does === "write") return !hasWritten && left > 0
  if (acknowledgedRecords(run.situation).length > 0) return !(losesDisk && hasLostDisk)
  return !losesDisk && left > 1
}

function isNew(known: Set<string>, text: string): boolean {
  const size = known.size
  return known.add(text).size > size
}

/**
 * What decides how a cluster at rest goes on, as a text. Two situations with the same text are taken for one. Numbers that only
 * rise, such as transaction ids, are left out, and epochs are replaced by their rank.
 */
function outline({ run: { trial, situation }, hasWritten, hasLostDisk }: Node): string {
  const { state, hasQuorum, lagging } = situation
  const { leader, isr, elr } = storedPartition(trial, state) ?? {}
  const replicas = trial.brokers.map((broker) => state.replicas[replicaName(broker, partition)])
  const epochs = new Set(replicas.flatMap((replica) => replica?.epochs.map(({ epoch }) => epoch) ?? []))
  const ranks = [...epochs].sort((a, b) => a - b)
  const logs = replicas.map((replica) => [
    replica?.log.map((entry) => [entry?.value, ranks.indexOf(entry?.epoch ?? -1)]),
    replica?.epochs.map(({ epoch, startOffset }) => [ranks.indexOf(epoch), startOffset]),
    replica?.highWatermark,
  ])
  const statuses = Object.values(state.brokers).map(({ status }) => status)
  const checkpoints = Object.values(state.checkpoints).map((offsets) => offsets[partition])
  const records = acknowledgedRecords(situation)
  const spent = [hasWritten, hasLostDisk]
  return JSON.stringify([spent, hasQuorum, lagging, leader, isr, elr, statuses, logs, checkpoints, records])
}
