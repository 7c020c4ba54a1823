// Generates ZooKeeper's test vectors for `quorate vectors`. The responses come from the strict model, with which
// `quorate test` checks a live server. Its operations are generators that yield requests, and `simulate` answers those
// from the model itself, without a server.
import { toCanonicalJson } from "../../src/engine/data.ts"
import { drawRequest } from "../../src/oracle/history/zookeeper/random-requests.ts"
import { newRandom } from "../../src/support/seeded-random.ts"
import type { ExchangeSteps } from "../strict/core/exchange.ts"
import type { ExchangeFields } from "../strict/core/pattern.ts"
import { type SimulatedExchange, simulate, simulateToEnd } from "../strict/core/simulate.ts"
import { zooKeeperModel } from "../strict/zookeeper/index.ts"
import type { StrictTreeOperation } from "../strict/zookeeper/operations.ts"
import { read, sync } from "../strict/zookeeper/reads.ts"
import { ensureSession } from "../strict/zookeeper/sessions.ts"
import type { StrictZooKeeperState } from "../strict/zookeeper/state.ts"
import { write } from "../strict/zookeeper/writes.ts"
import type { TestVector, VectorOptions, VectorResponse } from "./vector.ts"

const paths = ["/a", "/b", "/a/x"]
const clients = [0, 1]
/** The ensemble's size, and the optional requests that the imagined server supports. */
const offer = { servers: 3, create2: true, getChildren2: false, setWatches: false, addWatch: false }

/**
 * Requests of two sessions to an empty tree, one after another, with the responses of the strict model. A read can show an old
 * state, but none from before what its session has certainly seen. So some requests have several right responses.
 */
export function* generateZooKeeperVectors({ seed, steps }: VectorOptions): Iterable<TestVector> {
  const random = newRandom(seed)
  const state = simulateToEnd(zooKeeperModel.begin(offer))
  for (const client of clients) simulateToEnd(ensureSession(state, client))
  for (let step = 1; step <= steps; step += 1) {
    if (random.below(20) === 0) {
      yield { fault: "restart", of: random.below(2) === 0 ? "leader" : "follower" }
      continue
    }
    const process = random.below(clients.length)
    // `false` asks for requests without watches. A write has the step's number in its value.
    const request = drawRequest(random, paths, false, `v${step}`) as unknown as StrictTreeOperation
    // The model continues as if the server gave the first allowed response, which shows the oldest state. So the later
    // vectors are right whichever response a server really gives.
    for (const imagined of simulate(perform(state, process, request)))
      yield { process, ...request, allowed: listAllowedResponses(imagined) }
  }
}

function* perform(state: StrictZooKeeperState, client: number, operation: StrictTreeOperation): ExchangeSteps {
  const session = yield* ensureSession(state, client)
  switch (operation.f) {
    case "sync":
      return yield* sync(state, session)
    case "get":
    case "exists":
    case "children":
      return yield* read(state, session, operation)
    default:
      yield* write(state, session, operation)
  }
}

/** Vectors have only the fields that the usual clients show. */
function listAllowedResponses({ exchange, allowed }: SimulatedExchange): readonly VectorResponse[] {
  const shown = exchange.f === "children" ? ["children"] : ["value", "exists", "version"]
  const toResponse = (fields: ExchangeFields): VectorResponse =>
    fields.error === undefined
      ? { type: "ok", ...Object.fromEntries(Object.entries(fields).filter(([name]) => shown.includes(name))) }
      : { type: "fail", error: fields.error }
  return [...new Map(allowed.map(toResponse).map((response) => [toCanonicalJson(response), response])).values()]
}
