import { type Action, type ActionDefinition, action } from "../../../engine/model.ts"
import type { GroupResponse } from "../coordinator/requests.ts"
import { noteLostCall, noteRecovery } from "../faults.ts"
import { note, noteProcessed } from "../history.ts"
import {
  type Consumer,
  type GroupCall,
  type Grouped,
  type GroupWorld,
  idleConsumer,
  type Task,
  union,
} from "../state.ts"
import {
  classicAnswer,
  classicHeartbeat,
  classicLeave,
  classicMustRebalance,
  classicRebalance,
  prepareJoin,
  sendJoin,
} from "./classic.ts"
import { modernAnswer, modernHeartbeat, modernLeave, modernMustRebalance, modernRebalance } from "./kip-848.ts"
import { commitAnswer, giveUp, offsetsAnswer, sendCommit } from "./positions.ts"
import { changeConsumer, closeConnection, doFirst, type Process, type Seen, seenIn } from "./process.ts"

const protocols = {
  classic: {
    mustRebalance: classicMustRebalance,
    rebalance: classicRebalance,
    heartbeat: classicHeartbeat,
    leave: classicLeave,
  },
  consumer: {
    mustRebalance: modernMustRebalance,
    rebalance: modernRebalance,
    heartbeat: modernHeartbeat,
    leave: modernLeave,
  },
}

export const protocolOf = ({ settings }: Seen): (typeof protocols)[keyof typeof protocols] =>
  protocols[settings.protocol]

export const isCallback = (task: Task | undefined): boolean =>
  task?.does === "assigned" || task?.does === "revoked" || task?.does === "lost"

/** Runs the application's thread until it needs time: in a handler, in a callback, or for a response. */
function runThread(it: Process): void {
  const { own } = it
  while (own.tasks[0] !== undefined) {
    const task = own.tasks[0]
    if (task.does === "assigned") own.owned = union(own.owned, task.partitions)
    const takesTime = isCallback(task)
      ? it.settings.client !== "kafkajs"
      : "partition" in task || task.does === "awaitCommit"
    if (takesTime) return
    endTask(it)
  }
}

export function endTask(it: Process): void {
  const { own } = it
  const [task, ...rest] = own.tasks
  own.tasks = rest
  own.isOverdue = false
  switch (task?.does) {
    case "revoked":
    case "lost":
      giveUp(it, task.partitions)
      break
    case "collected":
      if (!own.owned.includes(task.partition))
        note(it.draft, "foreignRecord", { consumer: it.name, partition: task.partition })
      doFirst(it, { ...task, does: "process" })
      break
    case "process":
      noteProcessed(it.draft, it.name, task, it.own)
      if (!it.settings.autoCommit || it.settings.client === "kafkajs")
        doFirst(it, { does: "commit", partitions: own.owned })
      break
    case "commit":
      if (sendCommit(it, task.partitions)) doFirst(it, { does: "awaitCommit" })
      break
    case "acknowledge":
      own.applied = task.partitions
      if (own.owes === "nothing") own.owes = "partitions"
      break
    case "prepareJoin":
      prepareJoin(it)
      break
    case "join":
      sendJoin(it)
      break
    case "leave":
      protocolOf(it).leave(it)
      Object.assign(own, idleConsumer("closed"))
      break
    default:
  }
}

/** Takes the first response of the connection. A request without one has failed. */
export function receive(it: Process): void {
  const [call, ...rest] = it.connection.calls
  it.connection.calls = rest
  if (call === undefined || it.own.status === "closed") return
  const { request } = call
  const response: GroupResponse = typeof call.response === "string" ? { error: "NOT_COORDINATOR" } : call.response
  if (request.kind === "OffsetCommit") commitAnswer(it, request, response)
  if (request.kind === "OffsetFetch") offsetsAnswer(it, request, response)
  else if (request.kind === "ConsumerGroupHeartbeat") modernAnswer(it, response)
  else if (request.kind !== "LeaveGroup" && it.settings.protocol === "classic") classicAnswer(it, request, response)
}

/** Every request in flight fails, and the consumer looks for the coordinator again. */
export function disconnect(it: Process): void {
  for (const call of it.connection.calls) noteLostCall(it.draft, it.name, it.connection.broker, call)
  const lost = it.connection.calls.map(({ request }): GroupCall => ({ request, response: "sent" }))
  closeConnection(it)
  it.connection.calls = lost
  for (const _ of lost) receive(it)
}

type Definition<C> = Pick<ActionDefinition<Grouped, C>, "kind" | "spends" | "cites"> & {
  /** Further parameters, beside the consumer. */
  readonly choices?: readonly C[]
  /** Default: only a consumer that runs. */
  readonly statuses?: readonly Consumer["status"][]
  guard(it: Seen, choice: C): boolean
  effect(it: Process, choice: C): void
}

/** An action of one consumer. Its thread then continues as far as it can. */
export function consumerAction<C extends object>(
  world: GroupWorld,
  name: string,
  { choices = [{} as C], statuses = ["running"], guard, effect, ...rest }: Definition<C>,
): Action<Grouped> {
  return action<Grouped, C & { readonly consumer: string }>(name, {
    ...rest,
    choices: world.names.flatMap((consumer) => choices.map((choice) => ({ consumer, ...choice }))),
    guard: (state, choice) =>
      statuses.includes(state.consumers[choice.consumer]?.status ?? "new") &&
      guard(seenIn(world, state, choice.consumer), choice),
    effect: (draft, choice) =>
      changeConsumer(world, draft, choice.consumer, (it) => {
        effect(it, choice)
        runThread(it)
        noteRecovery(world, draft, it.name, it.own, it.connection)
      }),
  })
}
