// Chooses the partitions that the timeline of an incident follows. A violation has its own. Otherwise a large cluster
// shows those that the events name, because one crash changes most of the others too.
//
// Invariants: only the description changes, and never a step or a verdict. The legend says which partitions are left
// out.

import type { Happening, Model, Story, Summary, Where } from "../../engine/index.ts"
import { findShownPartitions } from "../../model/broker/descriptions/focus.ts"
import type { DataPlane } from "../../model/broker/index.ts"
import { joinTruncated } from "../../support/nearest.ts"
import { formatCount, formatList } from "../../support/text.ts"
import { partAt } from "../../support/validate.ts"
import { hasTransactionEvents } from "../events/kafka-transactions-state.ts"
import { isKafkaState } from "../events/states.ts"
import { selectNamedPartitions } from "../judge/troubles/listed-replicas.ts"
import type { IncidentTrace } from "./incident-trace.ts"

/** The columns of so many partitions still fit, so all of them are shown. */
const smallClusterPartitionsMax = 3
/** The legend spells out so many partitions. */
const namesMax = 6

/** A model whose timeline (its `story`) shows only some partitions, and the location to pass to that timeline. */
export interface TimelineFocus {
  readonly model: Model<object>
  readonly where: Where
  /** Set if the story is narrowed to these partitions. */
  readonly followed?: readonly string[]
}

export function focusTimeline(trace: IncidentTrace, given: Where, isBroken: boolean): TimelineFocus {
  const { model, config, incident } = trace
  const { story } = model
  const states = (incident.states ?? []).filter(isKafkaState)
  // The timeline of transactions has other columns, which its own legend explains.
  if (story === undefined || states.length === 0 || hasTransactionEvents(config)) return { model, where: given }
  // A violation of the metadata has no partition, and the columns of a coordinator would say nothing about it.
  const own = findShownPartitions(states[0] as DataPlane, {}).filter((name) => !name.startsWith("__"))
  const hasCoordinators = partAt(config, ["transactions"]) !== undefined
  const where = hasCoordinators && own.length === 1 ? { partition: own[0], ...given } : given
  const listPartitions = (place: Where): readonly string[] => [
    ...new Set(states.flatMap((state) => findShownPartitions(state, place))),
  ]
  const all = listPartitions({})
  const narrows = !isBroken && all.length > smallClusterPartitionsMax
  const shown = narrows ? selectNamedPartitions(incident.plan, all) : listPartitions(where)
  if (shown.length === 0 || shown.length >= all.length) return { model, where }
  const others = formatCount(all.length - shown.length, "other partition")
  const names = shown.length > namesMax ? joinTruncated(shown, namesMax) : formatList(shown)
  const note = `The timeline follows ${names}, and leaves out ${others}.`
  const legend = `${note} ${story.legend ?? ""}`.trim()
  return {
    model: { ...model, story: { ...(narrows ? narrowStory(story, shown) : story), legend } },
    where: narrows && shown.length === 1 ? { ...where, partition: shown[0] } : where,
    ...(narrows && { followed: shown }),
  }
}

/** A story finds its partitions among the replicas of a state, so it gets states without the other replicas. */
export function narrowStory(story: Story<object>, shown: readonly string[]): Story<object> {
  const narrow = (state: object): object => ({
    ...state,
    replicas: Object.fromEntries(
      Object.entries((state as DataPlane).replicas).filter(([name]) =>
        shown.includes(name.slice(name.indexOf("/") + 1)),
      ),
    ),
  })
  return {
    ...story,
    summary: (state, where) => putLeadersFirst(story.summary(narrow(state), where)),
    messages: (state, where) => story.messages?.(narrow(state), where) ?? [],
    happenings(before, after, step, where) {
      const { partition } = step.choice as Where
      const happenings = story.happenings(narrow(before), narrow(after), step, where)
      if (typeof partition !== "string" || shown.includes(partition)) return happenings
      return happenings.map((one) => (mentions(one, partition) ? { ...one, isMinor: true } : one))
    },
  }
}

/** A table leaves out its last columns. Brokers then get a table of their own, but a leader and an ISR would not. */
const putLeadersFirst = (summary: Summary): Summary => ({
  ...Object.fromEntries(Object.entries(summary).filter(([name]) => /^(leader|ISR)( \(|$)/.test(name))),
  ...summary,
})

const mentions = ({ who, does }: Happening, partition: string): boolean =>
  `${who} ${does}`.split(/[\s(),]+/).includes(partition)
