import { cached } from "../../support/collections.ts"
import type { Setup } from "./options.ts"
import { partitionsOf } from "./partitions.ts"
import type { Run } from "./run.ts"
import type { InputRecord } from "./types.ts"

/** Two records of one partition follow each other, so that a consumer gets several in one poll. */
const burst = 6
const burstMs = 200
/** Without faults, a run has so many inputs before its last burst. */
export const recordsMin = 18
/** A slow application gets no more inputs while so many wait. */
const backlogMax = 18

function inputAt({ input = "", records, properties }: Setup, index: number): InputRecord | undefined {
  if (records) return records[index]
  const id = `${input.replaceAll(".", "-").replace(/(?<=[^s])s$/, "")}-${index + 1}`
  return {
    id,
    key: properties.includes("order") ? `key-${Math.floor(index / 2) % 3}` : id,
    value: JSON.stringify({ id, number: index + 1 }),
  }
}

async function write(run: Run, { id, ...record }: InputRecord, partition: number): Promise<void> {
  const {
    cluster,
    ledger,
    setup: { input = "" },
  } = run
  const item = Object.assign(ledger.item(id ?? record.key), { key: record.key })
  ledger.inputs.push(item)
  const offset = await cluster.produce(input, { ...record, partition }, Number.POSITIVE_INFINITY)
  if (!run.isOver) item.place = { partition: `${input}-${partition}`, offset }
}

/** Writes inputs as long as faults continue, and some more after them. */
export async function feed(run: Run): Promise<void> {
  const { setup, ledger, traffic, injector, cluster, clock } = run
  const count = partitionsOf(cluster).filter(({ topic }) => topic === setup.input).length
  const partitions = new Map<string, number>()
  async function writeUpTo(end: number): Promise<void> {
    for (
      let next = inputAt(setup, ledger.inputs.length);
      next && ledger.inputs.length < end && !run.isOver;
      next = inputAt(setup, ledger.inputs.length)
    ) {
      const index = cached(partitions, next.key, () => Math.floor(ledger.inputs.length / 2) % count)
      await write(run, next, index)
    }
  }
  // A consumer that starts at `latest` must have its positions first.
  await run.until(() => traffic.fetched.size > 0)
  await run.until(() => traffic.fetched.size === count, 10)
  const body = setup.records ? Math.ceil(0.75 * setup.records.length) : Number.POSITIVE_INFINITY
  while (!run.isOver && (!injector.isCalm || ledger.inputs.length < Math.min(recordsMin, body))) {
    if (ledger.missing.length < backlogMax) await writeUpTo(Math.min(ledger.inputs.length + burst, body))
    await clock.sleep(burstMs)
  }
  await writeUpTo(setup.records?.length ?? ledger.inputs.length + burst)
}
