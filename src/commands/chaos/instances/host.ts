import { QuorateError } from "../../../support/errors.ts"
import type { Host } from "../core/launch.ts"
import { type EventData, sinks, used } from "../judge/events.ts"
import { environmentOf, type Places } from "../options/placeholders.ts"
import type { Stage } from "../run/stage.ts"
import type { ApplicationContext } from "../types.ts"
import type { Instance } from "./fleet.ts"
import { untilSteady } from "./steadiness.ts"

export interface KafkaHost extends Host, Omit<ApplicationContext, "crash" | "env"> {
  /** Waits until a consumer in this thread can be stopped safely. */
  untilSteady(): Promise<void>
}

/** Gives an instance its addresses, and turns its reports and its log into events. */
export function hostOf(stage: Stage, instance: Instance, places: Places): Omit<KafkaHost, "work" | "ended"> {
  const { setup, journal, log } = stage
  const { name, holds } = instance
  const report = (what: EventData["report"]["what"]) => (id: string) => {
    journal.add("report", { what, id, instance: name })
  }
  const output = (sink: string, value: string, claims?: string): void => {
    journal.add("output", { sink, slot: `${journal.events.output.length}`, key: null, value, claims, by: name })
  }
  return {
    brokers: [...places.brokers],
    bootstrapServers: places.brokers.join(),
    env: environmentOf(setup.env, places),
    sent: report("sent"),
    acknowledged: report("acknowledged"),
    failed: report("failed"),
    processed: (id) => output(sinks.reports, id, id),
    print(line) {
      log.print(name, line)
      const match = setup.processed?.exec(line)
      if (match) output(sinks.log, match.slice(1).find((group) => group !== undefined) ?? line)
    },
    refuse: (message) => stage.fail(new QuorateError("USAGE", message)),
    untilSteady: async () => (used(journal.events, "reads").length > 0 ? untilSteady(stage, instance) : undefined),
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
