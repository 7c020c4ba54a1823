import { newRandom } from "../../../src/support/seeded-random.ts"
import { generateCalls } from "../../../tools/strict/core/cases.ts"
import type { ExchangeSteps } from "../../../tools/strict/core/exchange.ts"
import type { StrictCommand } from "../../../tools/strict/core/feature.ts"
import type { ExchangeFields } from "../../../tools/strict/core/pattern.ts"
import { type SimulatedExchange, simulate } from "../../../tools/strict/core/simulate.ts"
import { zooKeeperModel } from "../../../tools/strict/zookeeper/index.ts"
import type {
  StrictTreeOperation,
  StrictTreeResponse,
  StrictWritePart,
  StrictZooKeeperOperations,
} from "../../../tools/strict/zookeeper/operations.ts"
import type { StrictZooKeeperState } from "../../../tools/strict/zookeeper/state.ts"
import { toServerPath, toWireOperation } from "../../../tools/test/zookeeper/translate.ts"

const root = "/r"
const offer = { servers: 3, create2: true, getChildren2: true, setWatches: true, addWatch: true }

/** The history of a random run, in which each request gets one of the responses that the strict model allows. */
export function generateAllowedHistory(
  commands: ReadonlyMap<string, StrictCommand<StrictZooKeeperState>>,
  seed: number,
): readonly ExchangeFields[] {
  function* run(): ExchangeSteps {
    const state = yield* zooKeeperModel.begin(offer)
    for (const call of generateCalls(commands, seed))
      yield* (commands.get(call.command) as StrictCommand<StrictZooKeeperState>).perform(state, call)
  }
  const recorder = new Recorder()
  for (const imagined of simulate(run(), newRandom(seed).below)) recorder.add(imagined)
  return [
    { format: "quorate-history/1", system: "zookeeper", config: { nodes: [], sync: "barrier" } },
    ...recorder.lines,
  ]
}

class Recorder {
  readonly lines: ExchangeFields[] = []
  /** By session: the first answer of its last exchange. Events come before it. */
  readonly #lastAnswer = new Map<unknown, ExchangeFields>()
  /** By session: how many of its kept events are in the history. */
  readonly #kept = new Map<unknown, number>()
  #requests = 0

  add({ exchange: { f, request }, answer }: SimulatedExchange): void {
    const { session: process = 0 } = request
    const operation = request.operation as StrictTreeOperation | undefined
    if (operation !== undefined)
      this.#send(process, [{ ...toWireOperation(root, operation) }, answerTo(operation, answer)])
    else if (f === "createRoot") this.#send(process, [{ f: "create", path: root, value: "" }, answer])
    else if (f === "connect") {
      this.#send(process, [{ f }, { session: process }])
      this.#send(process, [{ f: "sync" }, {}])
    } else if (f === "close") this.#send(process, [{ f }, answer])
    else if (f === "cut") this.lines.push({ process, type: "event", f: "disconnected" })
    else if (f === "resume") this.lines.push({ process, type: "event", f: "connected" })
    else if (f === "pipeline")
      this.#pipeline(request as StrictZooKeeperOperations["pipeline"]["request"], answer.values as string[])
    else if (f === "events") this.#events(process, answer.events as string[], request.keep === true)
  }

  #send(process: unknown, ...exchanges: (readonly [request: ExchangeFields, answer: ExchangeFields])[]): void {
    const first = this.#requests
    this.#requests += exchanges.length
    const answers = exchanges.map(([, answer], at) => ({ process, op: first + at, type: "ok", ...answer }))
    this.lines.push(
      ...exchanges.map(([request], at) => ({ process, op: first + at, type: "invoke", ...request })),
      ...answers,
    )
    this.#lastAnswer.set(process, answers[0] as ExchangeFields)
  }

  #pipeline(
    { session, path: inRun, values }: StrictZooKeeperOperations["pipeline"]["request"],
    read: readonly string[],
  ): void {
    const path = toServerPath(root, inRun)
    const pairOf = (value: string, at: number) =>
      [
        [{ f: "set", path, value }, {}],
        [{ f: "get", path }, { value: read[at] }],
      ] as const
    this.#send(session, ...values.flatMap(pairOf))
  }

  #events(process: unknown, events: readonly string[], keep: boolean): void {
    const lines = events.slice(this.#kept.get(process)).map((text) => {
      const [event, path = ""] = text.split(" ")
      return { process, type: "event", f: "watch", event, path: toServerPath(root, path) }
    })
    this.#kept.set(process, keep ? events.length : 0)
    this.lines.splice(this.lines.indexOf(this.#lastAnswer.get(process) as ExchangeFields), 0, ...lines)
  }
}

function answerTo(operation: StrictTreeOperation, answer: ExchangeFields): ExchangeFields {
  if (answer.error !== undefined) return { type: "fail", error: answer.error }
  const {
    zxid,
    value,
    isNull,
    exists,
    children,
    created = [],
    results = [],
    ...stat
  } = answer as Partial<StrictTreeResponse>
  const paths = created.map((path) => toServerPath(root, path))
  const resultOf = ({ f }: StrictWritePart, at: number): ExchangeFields =>
    f === "create" ? { path: paths.shift() } : f === "set" ? { version: Number(results[at]?.split(" ")[1]) } : {}
  if (operation.f === "multi") return { zxid, results: operation.operations.map(resultOf) }
  // The model compares null data with empty data only where a read cannot lag.
  const isUnsure = value === "" && isNull === undefined
  return {
    zxid,
    exists,
    children,
    path: paths[0],
    ...(!isUnsure && { value: isNull ? null : value }),
    ...(Object.keys(stat).length > 0 && { stat }),
  }
}
