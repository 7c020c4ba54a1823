import { faultKinds } from "../catalogue.ts"
import type { Stage } from "../run/stage.ts"
import type { Instance } from "./fleet.ts"

const waitMsMax = 6000
const stepMs = 20

/**
 * A consumer of kafkajs 2.2.4 that stops while its list of brokers changes loops forever, which would freeze the test runner. So
 * before a function is stopped, this waits until it has made some fetches in a row, without a fault and without looking for brokers.
 */
export async function untilSteady({ cluster, clock, journal }: Stage, { name, holds }: Instance): Promise<void> {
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
    const isDisturbed = fault.length > before || underWay.some((one) => faultKinds[one.fault.kind].family === "cluster")
    if (isDisturbed || holds.size > 0) {
      ms = 0
      fetches = 0
    }
  }
  unwatch()
}
