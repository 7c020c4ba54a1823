import type { RunningTimeout } from "../../serve/index.ts"
import { waitUntil } from "../core/wait.ts"
import type { ApplicationInstance } from "../instances/instance.ts"
import { describeTimeout, isLongTimeout } from "../instances/members.ts"
import type { KafkaFaultContext, KafkaFaultEffect, KafkaFaultGroup } from "./definition.ts"
import { delaySeconds, downSeconds, needsGroup } from "./definition.ts"

/* The faults that hit the application's own instances, their group sessions and their transactions. */

/** The gap between an instance and its replacement, as under a supervisor. */
const restartMs = 200

const onInstance =
  (message: string, act: (context: KafkaFaultContext, instance: ApplicationInstance) => unknown): KafkaFaultEffect =>
  (context) => {
    const { instance } = context
    if (instance === undefined) return "no instance was running"
    return { message: `${instance.name} ${message}`, lanes: [instance.name], act: () => act(context, instance) }
  }

/**
 * Ends an instance, and replaces it if it is the main one, in slot 1. On real brokers, the replacement starts only
 * after the old instance's sessions and transactions have timed out, unless `keepsTimeouts` is set.
 */
async function restart(context: KafkaFaultContext, instance: ApplicationInstance, how: "kill" | "stop"): Promise<void> {
  await context.supervisor[how](instance)
  await context.members.waitForExpiry(instance)
  if (instance.slot === 1) await context.supervisor.start(restartMs)
  await waitUntil(context, () => !context.supervisor.isStarting)
}

const kill: KafkaFaultEffect = (context) => {
  const { beforeRequest, quickRestart = false } = context.fault
  const lost = beforeRequest ? context.request : undefined
  const message = `is killed${lost ? " before the request arrives" : ""}${quickRestart ? ", and restarts at once" : ""}`
  return onInstance(message, (_, instance) => {
    instance.keepsTimeouts = quickRestart
    const restarted = restart(context, instance, "kill")
    lost?.lose()
    return restarted
  })(context)
}

/**
 * Lets all running timeouts of a kind expire. The fault stays active for `seconds` after that, so that clients notice
 * it. A timeout of over five minutes expires only if the user has named the fault.
 */
const expire =
  (kind: "session" | "transaction", message: string, seconds: number): KafkaFaultEffect =>
  ({ cluster, clock, supervisor, setup, fault }) => {
    const isChosen = (one: RunningTimeout): boolean =>
      one.kind === kind && (!isLongTimeout(one) || setup.requested.includes(fault.kind))
    const running = cluster.timeouts().filter((one) => one.kind === kind)
    if (running[0] === undefined) return `no ${kind} was open`
    const skipped = running.find(isChosen)
    if (skipped === undefined) return `the ${describeTimeout(running[0])} is skipped only if --fault names this fault`
    const held = kind === "session" ? "group" : "transactional"
    return {
      message: cluster.model
        ? `${message}, as after the ${describeTimeout(skipped)}`
        : `${held} requests are held until ${message}, after the ${describeTimeout(skipped)}`,
      lanes: supervisor.living.map(({ name }) => name),
      async act() {
        await cluster.faults.expire(isChosen)
        await clock.sleep(1000 * seconds)
      },
    }
  }

/** `attempt` starts the instance, and returns the cause if it does not join the group. `act` stops it again. */
const secondInstance: KafkaFaultEffect = (context) => {
  const { supervisor, journal, clock } = context
  const [first, other] = supervisor.living
  if (first?.status !== "running" || other || supervisor.isStarting) return "the first instance was not running alone"
  const name = `instance ${journal.events.start.length + 1}`
  let second: ApplicationInstance | undefined
  return {
    message: `${name} joins as a second instance`,
    lanes: [name],
    async attempt() {
      // It starts without a delay, in slot 2.
      second = await supervisor.start(0, 2)
      await waitUntil(context, () => second?.isMember || !supervisor.isStarting || !supervisor.living.includes(first))
      if (second?.isMember) return undefined
      const hasExited = second?.status === "ended"
      if (second) await supervisor.kill(second)
      return hasExited
        ? "a second instance exited at its start. It may need its own port or folder, as in --env PORT={port} or {dir}/{instance}"
        : "a second instance did not join the group"
    },
    async act() {
      await waitUntil(context, () => !supervisor.isStarting)
      await clock.sleep(1000 * downSeconds)
      if (second?.status !== "running") return
      journal.add("note", { instance: name, message: `${name} gets a stop signal` })
      await supervisor.stop(second)
    },
  }
}

export const instanceFaults = {
  kill: {
    description: "the application is killed and restarted",
    family: "application",
    weight: 5,
    trigger: "any",
    moment: "done",
    // A kill before the first commit shows where a consumer without offsets begins.
    firstAt: { count: 1 },
    prepare: kill,
  },
  stop: {
    description: "the application is shut down gracefully and restarted",
    family: "clean",
    weight: 3,
    trigger: "any",
    moment: "received",
    needsSignal: true,
    prepare: onInstance("gets a stop signal", (context, instance) => restart(context, instance, "stop")),
  },
  "second-instance": {
    description: "a second instance joins the group, and leaves again",
    family: "clean",
    weight: 3,
    trigger: "any",
    moment: "received",
    needs: needsGroup,
    needsSignal: true,
    prepare: secondInstance,
  },
  pause: {
    description: "the application is paused until its session expires",
    family: "application",
    weight: 2,
    trigger: "any",
    moment: "received",
    prepare: onInstance("is paused", ({ supervisor, members }, instance) =>
      supervisor.pause(instance, 1000 * delaySeconds, () => members.waitForExpiry(instance)),
    ),
  },
  "expire-member": {
    description: "the consumers' sessions expire",
    family: "application",
    weight: 2,
    trigger: "any",
    moment: "received",
    needs: needsGroup,
    prepare: expire("session", "the consumers' sessions expire", downSeconds),
  },
  "expire-transaction": {
    description: "open transactions time out",
    family: "cluster",
    weight: 1,
    trigger: "any",
    moment: "received",
    needs: { triggers: ["EndTxn"], otherwise: "the application uses no transactions" },
    firstAt: { at: "EndTxn", count: 1 },
    prepare: expire("transaction", "the open transaction times out", 0),
  },
} satisfies KafkaFaultGroup
