import type { ClusterShape, LockstepMove, RecordedRound, TopicRequest } from "../../../src/driver/instance/recording.ts"
import type { Chance } from "../../../src/engine/index.ts"
import { upTo } from "../../../src/model/up-to.ts"
import { hasQuorum, statusesAfter, upOf } from "../../../tools/real/cluster/runnable.ts"
import type { EpisodeSize } from "../subject.ts"
import { generateCut, generateSplitWrite } from "./generate-partitions.ts"
import { generateCreation, generateRequest } from "./generate-requests.ts"
import { generateServerEvent, listRecoveries } from "./generate-servers.ts"

/** Requests for all topics, between events of servers. Only half of the episodes delete topics, which can lock a broker out. */
export function* generateEpisode(
  chance: Chance,
  shape: ClusterShape,
  size: EpisodeSize,
  rounds: readonly RecordedRound[],
): Generator<LockstepMove> {
  const brokers = upTo(shape.brokers)
  const deletes = chance.happens(0.5) && size.cuts === undefined

  function forEachTopic(draw: (topic: string) => TopicRequest | undefined): LockstepMove {
    const drawn = upTo(size.topics).map((number) => [`t${number}`, draw(`t${number}`)] as const)
    return { requests: Object.fromEntries(drawn.flatMap(([topic, request]) => (request ? [[topic, request]] : []))) }
  }

  function* requestRounds(count: number): Generator<LockstepMove> {
    for (let left = count; left > 0 && hasQuorum(statusesAfter(shape, rounds)); left -= 1) {
      const running = upOf(statusesAfter(shape, rounds).broker)
      const situation = { chance, brokers, running, deletes, record: rounds.length }
      const move = forEachTopic((topic) => generateRequest(situation, rounds.at(-1)?.topics?.[topic]))
      if (Object.keys(move.requests ?? {}).length > 0) yield move
    }
  }

  function* networkPartition(): Generator<LockstepMove> {
    const cut = generateCut(chance, shape, rounds.at(-1)?.quorumLeader)
    yield { server: cut }
    for (let left = chance.pick([1, 1, 2]); left > 0; left -= 1)
      yield forEachTopic((topic) => generateSplitWrite(chance, rounds.length, rounds.at(-1)?.topics?.[topic]))
    yield { server: { is: "heal", role: cut.role, id: cut.id } }
    // Without elections, the broker that was cut would lead almost nothing in the next partition.
    if (chance.happens(0.6)) yield forEachTopic(() => ({ is: "elect-preferred" }))
    else yield* requestRounds(1)
  }

  yield forEachTopic(() => generateCreation({ chance, brokers }))
  yield forEachTopic(() => ({ is: "write", record: rounds.length }))
  if (size.cuts !== undefined) {
    for (let left = size.cuts; left > 0; left -= 1) yield* networkPartition()
    return
  }
  for (let fault = 0; fault < size.faults; fault += 1) {
    yield* requestRounds(1 + chance.below(4))
    yield { server: generateServerEvent(chance, statusesAfter(shape, rounds)) }
  }
  for (const server of listRecoveries(statusesAfter(shape, rounds))) {
    yield* requestRounds(1 + chance.below(2))
    yield { server }
  }
  yield* requestRounds(2)
}
