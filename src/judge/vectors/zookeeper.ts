import { dataText } from "../../engine/data.ts"
import { emptyTree } from "../../model/zookeeper/data/tree.ts"
import { newRandom } from "./random.ts"
import type { Answer, Vector, VectorOptions } from "./vector.ts"
import { drawRequest } from "./zookeeper-requests.ts"
import { answerToRead, answerToWrite, isWrite, type Moment, written } from "./zookeeper-store.ts"

const paths = ["/a", "/b", "/a/x"]
const clients = 2

/**
 * Requests of two sessions to an empty tree, one after another. A read can show an old state, but none from before what its
 * session has certainly seen. So some requests have several right answers.
 */
export function* zooKeeperVectors({ seed, steps }: VectorOptions): Iterable<Vector> {
  const random = newRandom(seed)
  const log: Moment[] = [{ zxid: 0, tree: emptyTree() }]
  /** By client: the oldest moment that it can be shown. */
  const from = Array.from({ length: clients }, () => 0)
  for (let step = 1; step <= steps; step += 1) {
    if (random.below(20) === 0) {
      yield { fault: "restart", of: random.below(2) === 0 ? "leader" : "follower" }
      continue
    }
    const process = random.below(clients)
    const request = { process, ...drawRequest(random, paths, false, `v${step}`) } as { process: number; f: string }
    if (isWrite(request)) {
      const { result, next } = written(log.at(-1) as Moment, request)
      log.push(next)
      yield { ...request, allowed: [answerToWrite(result)] }
    } else
      yield { ...request, allowed: distinct(log.slice(from[process]).map(({ tree }) => answerToRead(request, tree))) }
    if (isWrite(request) || request.f === "sync") from[process] = log.length - 1
  }
}

const distinct = (answers: readonly Answer[]): readonly Answer[] => [
  ...new Map(answers.map((answer) => [dataText(answer), answer])).values(),
]
