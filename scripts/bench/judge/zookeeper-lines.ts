import { upTo } from "../../../src/model/up-to.ts"
import { newRandom, type SeededRandom } from "../../../src/support/seeded-random.ts"

/** A request, and what a correct server does with it. A write gets a zxid, even if it is refused. */
interface Step {
  readonly request: { readonly f: string; readonly path: string }
  readonly isWrite: boolean
  /** Whether it may get no answer and still have no effect. */
  readonly isOptional?: boolean
  done(): object
}

/** What sessions do. The nodes at `paths` exist before. */
type Workload = (random: SeededRandom) => { readonly paths: readonly string[]; stepOf(session: number): Step }

/** Reads, writes and conditional writes of five nodes. */
export const nodeData: Workload = ({ below }) => {
  const nodes = upTo(5).map((id) => ({ path: `/n${id}`, value: "start", version: 0 }))
  let count = 0
  function stepOf(): Step {
    const node = nodes[below(nodes.length)] as (typeof nodes)[number]
    const { path } = node
    if (below(2) === 0)
      return { request: { f: "get", path }, isWrite: false, done: () => ({ value: node.value, version: node.version }) }
    count += 1
    const request = { f: "set", path, value: `v${count}`, version: below(2) === 0 ? node.version : undefined }
    function done(): object {
      if ((request.version ?? node.version) !== node.version) return { type: "fail", error: "BadVersion" }
      Object.assign(node, { value: request.value, version: node.version + 1 })
      return { version: node.version }
    }
    return { request, isWrite: true, isOptional: true, done }
  }
  return { paths: nodes.map(({ path }) => path), stepOf }
}

/** Each session creates a sequential node, lists the waiting ones, and deletes its own. */
export const lockRecipe: Workload = ({ below }) => {
  const waiting = new Map<number, string>()
  let count = 0
  function created(session: number): object {
    waiting.set(session, `w-${String(count).padStart(10, "0")}`)
    count += 1
    return { path: `/lock/${waiting.get(session)}` }
  }
  function deleted(session: number): object {
    waiting.delete(session)
    return {}
  }
  function stepOf(session: number): Step {
    const own = waiting.get(session)
    const create = { f: "create", path: "/lock/w-", value: "", sequential: true }
    if (own === undefined) return { request: create, isWrite: true, isOptional: true, done: () => created(session) }
    if (below(2) === 0)
      return {
        request: { f: "children", path: "/lock" },
        isWrite: false,
        done: () => ({ children: [...waiting.values()] }),
      }
    return { request: { f: "delete", path: `/lock/${own}` }, isWrite: true, done: () => deleted(session) }
  }
  return { paths: ["/lock"], stepOf }
}

/** Ten sessions of a correct ZooKeeper, with 2 % of the writes unanswered. A stale last read shows the first value of a node. */
export function* zooKeeperLines(workload: Workload, operations: number, isStale = false): Iterable<object> {
  const random = newRandom(1)
  const { paths, stepOf } = workload(random)
  const open = new Map<number, { readonly step: Step; answer?: object }>()
  let zxid = 2 ** 32

  function answerTo({ isWrite, done }: Pick<Step, "isWrite" | "done">): object {
    if (isWrite) zxid += 1
    return { type: "ok", ...done(), zxid: `0x${zxid.toString(16)}` }
  }

  function lost(step: Step): object {
    if (step.isOptional !== true || random.below(2) === 0) answerTo(step)
    return { type: "info", error: "ConnectionLoss" }
  }

  yield { format: "quorate-history/1", system: "zookeeper", config: { nodes: [] } }
  for (const path of paths) {
    yield { process: "setup", type: "invoke", f: "create", path, value: "start" }
    yield { process: "setup", ...answerTo({ isWrite: true, done: () => ({}) }) }
  }
  for (let begun = 0; begun < operations || open.size > 0;) {
    const process = random.below(10)
    const one = open.get(process)
    if (one?.answer !== undefined) {
      open.delete(process)
      yield { process, ...one.answer }
    } else if (one !== undefined)
      one.answer = one.step.isWrite && random.below(50) === 0 ? lost(one.step) : answerTo(one.step)
    else if (begun < operations) {
      const step = stepOf(process)
      open.set(process, { step })
      begun += 1
      yield { process, type: "invoke", ...step.request }
    }
  }
  if (!isStale) return
  yield { process: "last", type: "invoke", f: "get", path: paths[0], final: true }
  yield { process: "last", type: "ok", value: "start", version: 0 }
}
