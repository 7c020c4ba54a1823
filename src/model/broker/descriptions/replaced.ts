/**
 * Adapts the timeline of a counterexample to runs in which a second process has taken over a broker's id. The old
 * process gets a column of its own, and the steps of clients that are still connected to it say "old broker".
 */
import type { Happening, Story } from "../../../engine/index.ts"
import { isServing } from "../liveness.ts"
import { findOldProcesses, startsSecondProcess, withProcess } from "../replaced-process.ts"
import type { BrokerId, DataPlane, ReplacedProcess } from "../state.ts"

type Choice = { readonly broker: BrokerId; readonly client: number }

/** A timeline that tells the old process of a broker from the new one with the same id. */
export const withReplacedProcesses = <S extends DataPlane>(timeline: Story<S>): Story<S> => ({
  ...timeline,
  summary(state, where) {
    const columns = (state.replaced ?? []).map((old) => {
      const name = `broker ${old.broker}`
      return [`old ${name}`, timeline.summary(withProcess(state, old), where)[name] ?? ""]
    })
    return { ...Object.fromEntries(columns), ...timeline.summary(state, where) }
  },
  happenings(before, after, step, where) {
    if (before.replaced === undefined) return timeline.happenings(before, after, step, where)
    const { broker, client } = step.choice as Choice
    if (step.action === "LeaveReplacedBroker")
      return [{ who: `client ${client}`, does: `loses its connection to old broker ${broker}, and uses the new one` }]
    // The new process has empty disks. The replicas are left out of the comparison, or they would be described as
    // deleted.
    if (startsSecondProcess(step, broker) && isServing(before, broker) && !isServing(after, broker))
      return [
        ...timeline.happenings({ ...before, replicas: after.replicas }, after, step, where),
        ...describeReplacement(before, after, broker),
      ]
    const seen = (state: S): S => findOldProcesses(state, client).reduce(withProcess, state)
    const events = timeline.happenings(seen(before), seen(after), step, where)
    return events.map((happening) => findOldProcesses(before, client).reduce(attributeToOldProcess, happening))
  },
})

function describeReplacement(before: DataPlane, after: DataPlane, broker: BrokerId): readonly Happening[] {
  const clients = after.replaced?.[before.replaced?.length ?? 0]?.clients ?? []
  return [
    { who: `broker ${broker}`, does: "is replaced by this process, which has empty disks" },
    ...clients.map((client) => ({ who: `client ${client}`, does: `stays connected to old broker ${broker}` })),
  ]
}

function attributeToOldProcess(
  { who, does, arrow, implies = [], ...rest }: Happening,
  { broker }: ReplacedProcess,
): Happening {
  const named = (text: string): string => text.replaceAll(new RegExp(`\\bbroker ${broker}\\b`, "g"), "old $&")
  const ends = arrow && { arrow: { ...arrow, from: named(arrow.from), to: named(arrow.to) } }
  return { ...rest, who: named(who), does: named(does), implies: implies.map(named), ...ends }
}
