import { QuorateError } from "../../../src/support/errors.ts"
import type { KafkaRunContext } from "../context/context.ts"
import type { InstanceHost } from "../core/launch.ts"
import { type KafkaEventData, listUsed, sinks } from "../judge/events.ts"
import { buildEnvironment, type PlaceholderValues } from "../options/placeholders.ts"
import type { ApplicationContext } from "../types.ts"
import type { ApplicationInstance } from "./instance.ts"

/* Connects one instance to its run on Kafka. */

export interface KafkaInstanceHost extends InstanceHost, Omit<ApplicationContext, "crash" | "env"> {
  /** Waits until a consumer in this thread can be stopped safely. */
  untilSteady(): Promise<void>
}

/** Gives an instance its addresses, and turns its reports and its log into events. */
export function createHost(
  context: KafkaRunContext,
  instance: ApplicationInstance,
  placeholders: PlaceholderValues,
  onLine: (line: string) => void,
): Omit<KafkaInstanceHost, "work" | "ended"> {
  const { setup, journal, log } = context
  const { name, holds } = instance
  const report = (what: KafkaEventData["report"]["what"]) => (id: string) => {
    journal.add("report", { what, id, instance: name })
  }
  const output = (sink: string, value: string, claims?: string): void => {
    journal.add("output", { sink, slot: `${journal.events.output.length}`, key: null, value, claims, by: name })
  }
  return {
    brokers: [...placeholders.brokers],
    bootstrapServers: placeholders.brokers.join(),
    env: buildEnvironment(setup.env, placeholders),
    sent: report("sent"),
    acknowledged: report("acknowledged"),
    failed: report("failed"),
    processed: (id) => output(sinks.reports, id, id),
    print(line) {
      log.print(name, line)
      onLine(line)
      const match = setup.processed?.exec(line)
      if (match) output(sinks.log, match.slice(1).find((group) => group !== undefined) ?? line)
    },
    refuse: (message) => context.fail(new QuorateError("USAGE", message)),
    untilSteady: async () =>
      listUsed(journal.events, "reads").length > 0 ? untilSteady(context, instance) : undefined,
    silence() {
      let release = (): void => {}
      const hold = new Promise<void>((resolve) => {
        release = resolve
      })
      holds.add(hold)
      return () => {
        if (holds.delete(hold)) release()
      }
    },
  }
}

const waitMsMax = 6000
const stepMs = 20

/**
 * A consumer of kafkajs 2.2.4 that stops while its list of brokers changes loops forever, which would freeze the test
 * runner. So before a function is stopped, this waits until it has made some fetches in a row, without a fault and
 * without looking for brokers.
 */
async function untilSteady(
  { cluster, clock, journal }: KafkaRunContext,
  { name, holds }: ApplicationInstance,
): Promise<void> {
  let fetches = 0
  const unwatch = cluster.watch(({ api, listener, isOpen }, moment) => {
    if (listener !== name) return
    if (api === "Metadata" || !isOpen()) fetches = 0
    else if (api === "Fetch" && moment === "received") fetches += 1
  })
  for (let ms = 0; ms < waitMsMax && fetches <= cluster.brokers.length; ms += stepMs) {
    const { fault, recovery } = journal.events
    const before = fault.length
    await clock.sleep(stepMs)
    const underWay = fault.filter(({ number }) => !journal.isOver && !recovery.some(({ of }) => of === number))
    const isDisturbed =
      fault.length > before ||
      underWay.some((one) => one.fault.kind !== "slow" && one.lanes.some((lane) => lane.startsWith("broker")))
    if (isDisturbed || holds.size > 0) {
      ms = 0
      fetches = 0
    }
  }
  unwatch()
}
