// The adapter as a program that speaks JSON lines, as one in any other language would: `node program.ts [BUG]`.
import { createInterface } from "node:readline"
import type { NodeHost, SteppedNode } from "quorate"
import { raftAdapter } from "./adapter.ts"
import { type Bug, electionTicks, type Message } from "./raft.ts"

type Step = { node: number } & (
  | { op: "boot" | "tick" | "crash" | "powerLoss" | "snapshot" }
  | { op: "receive"; from: number; message: Message }
  | { op: "write" | "read"; request: number }
)

type Request = { op: "describe" } | { op: "start"; nodes: number; seed: number } | { op: "steps"; steps: Step[] }

const adapter = raftAdapter(process.argv[2] as Bug | undefined)
const hosts = new Map<number, NodeHost<Message>>()
const nodes = new Map<number, SteppedNode<Message>>()
/** What the current step has sent to other nodes, and to clients. */
const sent: object[] = []
const responses: object[] = []

function start(count: number, seed: number): void {
  const voters = Array.from({ length: count }, (_, index) => index + 1)
  let state = seed
  const random = (): number => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0
    return state / 2 ** 32
  }
  for (const id of voters) {
    let stored: unknown
    hosts.set(id, {
      id,
      voters,
      random,
      disk<Disk>(create: () => Disk): Disk {
        stored ??= create()
        return stored as Disk
      },
      send: (to, message, label) => sent.push({ to, label, message }),
      enqueue() {
        throw new Error("this adapter declares no queue")
      },
    })
  }
}

async function takeStep(step: Step): Promise<object | null> {
  if (step.op === "boot") nodes.set(step.node, await adapter.startNode(hosts.get(step.node) as NodeHost<Message>))
  const node = nodes.get(step.node) as SteppedNode<Message>
  const respondTo = (request: number) => (result: unknown) =>
    responses.push({ request, result: structuredClone(result) })

  if (step.op === "receive") node.receive(step.message, step.from)
  else if (step.op === "write") node.write(step.request, respondTo(step.request))
  else if (step.op === "read") node.read?.(respondTo(step.request))
  else if (step.op !== "boot") node[step.op]?.()

  // The next step of this request may change the node's lists.
  const result = structuredClone({ ...(await node.status()), sent: sent.splice(0), responses: responses.splice(0) })
  return step.op === "crash" || step.op === "powerLoss" ? null : result
}

async function handle(request: Request): Promise<unknown> {
  if (request.op === "describe")
    return { subject: "nodes", electionTicks, operations: ["read", "crash", "powerLoss", "snapshot"] }
  if (request.op === "start") return start(request.nodes, request.seed)
  const results = []
  for (const step of request.steps) results.push(await takeStep(step))
  return results
}

for await (const line of createInterface(process.stdin)) {
  const { id, ...request } = JSON.parse(line)
  const response = await handle(request).then(
    (result) => ({ id, result }),
    (error) => ({ id, failure: String(error) }),
  )
  process.stdout.write(`${JSON.stringify(response)}\n`)
}
