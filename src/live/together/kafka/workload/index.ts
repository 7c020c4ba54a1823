import type { Partition } from "../calls/call.ts"
import type { Router } from "../router.ts"
import { TransactionalProducer } from "../transactional-producer.ts"
import { copyRecords } from "./copies.ts"
import { pollAndCommit } from "./polls.ts"
import { resendBatches } from "./resends.ts"
import { sendSingleRequests } from "./single-requests.ts"
import { runTransactions } from "./transactions.ts"
import type { Work } from "./work.ts"

/** The names that one history uses. Each begins with `name`, so histories can share a cluster. */
export function layoutOf(name: string) {
  const plain: readonly Partition[] = [`${name}-0`]
  const mixed: readonly Partition[] = [`${name}_mixed-0`, `${name}_mixed-1`]
  const output: Partition = `${name}_copies-0`
  return {
    name,
    /** Partitions that no transaction writes to. */
    plain,
    /** Partitions with records inside and outside of transactions. */
    mixed,
    output,
    partitions: [...plain, ...mixed, output],
    groups: { committed: `${name}-committed`, uncommitted: `${name}-uncommitted`, copier: `${name}-copier` },
  }
}

export type Layout = ReturnType<typeof layoutOf>

interface Plan extends Omit<Work, "partitions"> {
  readonly layout: Layout
  readonly hasKip890: boolean
  /** Makes a new process of the history. */
  readonly connect: (process: string) => Router
}

/** Runs all clients at once. When it returns, every transaction has ended. */
export async function runClients({ layout, hasKip890, connect, seed, isOver }: Plan): Promise<void> {
  const { name, plain, mixed, output, groups } = layout
  const both = [...plain, ...mixed]
  let count = 0
  const on = (partitions: readonly Partition[]): Work => ({ seed: seed * 10 + count++, partitions, isOver })
  const producer = (router: Router, id: string) => new TransactionalProducer(router, `${name}-${id}`, hasKip890)
  const pair = (id: string) => [producer(connect(`${id}1`), id), producer(connect(`${id}2`), id)] as const
  const copier = connect("copier")

  await Promise.all([
    sendSingleRequests(connect("plain1"), `${name}-of-plain1`, on(plain)),
    sendSingleRequests(connect("plain2"), `${name}-of-plain2`, on(both)),
    resendBatches(connect("idempotent"), on(both)),
    runTransactions(pair("a"), on(mixed)),
    runTransactions(pair("b"), on(mixed)),
    pollAndCommit(connect("reader1"), groups.committed, "read_committed", on(layout.partitions)),
    pollAndCommit(connect("reader2"), groups.uncommitted, "read_uncommitted", on(both)),
    copyRecords({ router: copier, producer: producer(copier, "copier"), group: groups.copier, output }, on(mixed)),
  ])
}
