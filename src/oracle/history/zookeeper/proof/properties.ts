// Names the guarantee that an impossible ZooKeeper history violates. The search knows only that no order exists. So
// each property here has a function that removes its constraints from the steps, and the first property whose removal
// makes an order possible is reported.

import type { ResponseExplanation } from "../../report.ts"
import type { NodeFacts } from "../model/facts.ts"
import { type OrderingLimits, type OrderingProblem, search } from "../search/search.ts"
import { isHidden, newEphemeralRemoval, none, type OrderingStep } from "../steps/step.ts"
import type { ZooKeeperResponseDetail } from "../text.ts"
import { withoutCounts } from "./focus.ts"

type Named = NonNullable<ResponseExplanation["rule"]> & {
  /** What an explanation shows of each response, besides its data. */
  readonly shows?: readonly ZooKeeperResponseDetail[]
}

/** `without` makes a step what it would be in a store that does not satisfy the property. */
interface ClientProperty extends Named {
  without(step: OrderingStep, all: readonly OrderingStep[]): OrderingStep | readonly OrderingStep[]
}

/**
 * A step that has no order with the others of its client. It gets a client name of its own and, unless it is an answered
 * change or an event, a new session.
 */
const alone = (step: OrderingStep): OrderingStep => ({
  ...step,
  client: `\0${step.sent}`,
  session: step.kind === "look" || isHidden(step) ? {} : step.session,
})

/** A step with less in what its response shows of nodes. */
const showing = (step: OrderingStep, less: (facts: NodeFacts) => NodeFacts): OrderingStep => ({
  ...step,
  preconditions: step.preconditions.map((precondition) => ({ ...precondition, facts: less(precondition.facts) })),
  parts: step.parts.map((part) => ({ ...part, shown: part.shown && less(part.shown) })),
})

/** Whether a client has sent a request while it waited for the response to another. */
export const overlaps = (one: OrderingStep, other: OrderingStep): boolean =>
  one.client === other.client && other.sent < one.sent && one.sent < other.line && !isHidden(other)

const surviving: Named = {
  name: "acknowledged-writes-survive",
  says: "After every fault is over, a read shows all writes that were acknowledged.",
}

const isFinal = ({ source }: OrderingStep): boolean => source?.request.event.final === true

/** The narrowest first. */
const properties: readonly ClientProperty[] = [
  {
    name: "watches-fire-once-and-first",
    says: "A watch fires once, and its client receives the event before it can see the change.",
    without: (step) => (step.kind === "event" ? none : { ...step, watches: none }),
  },
  {
    name: "syncs-are-fresh",
    says: "After a sync, a client reads everything that its leader had committed.",
    without: (step) => (step.source?.request.event.f === "sync" ? { ...step, after: 0 } : step),
  },
  {
    name: "sequential-names-are-new",
    says: "A sequential node gets a higher number than every earlier one of its parent.",
    without: (step) => ({ ...step, parts: step.parts.map((part) => ({ ...part, number: undefined })) }),
  },
  {
    ...surviving,
    without: (step) => (isFinal(step) ? { ...step, after: 0 } : step),
  },
  {
    name: "parents-count-their-children",
    says: "The cversion, numChildren and pzxid of a node follow each creation and deletion of a child.",
    shows: ["cversion", "numChildren", "pzxid"],
    without: (step) => showing(step, withoutCounts),
  },
  {
    name: "requests-keep-their-order",
    says: "The requests of a session take effect in the order in which it sent them.",
    without: (step, all) => (all.some((other) => overlaps(step, other)) ? alone(step) : step),
  },
  {
    name: "clients-never-go-back",
    says: "Within a session, a client never sees an older state than before.",
    without: (step) => (step.kind === "look" && !step.isWrite ? alone(step) : step),
  },
  {
    name: "ephemerals-have-a-session",
    says: "An ephemeral node belongs to the session that created it, and exists as long as that session.",
    shows: ["ephemeralOwner"],
    without: (step) => [
      showing({ ...step, ends: false }, ({ owner: _, ephemeral: __, ...facts }) => facts),
      ...step.parts
        .filter(({ write }) => write.f === "create" && write.ephemeral)
        .map((part) => newEphemeralRemoval(part)),
    ],
  },
  {
    name: "zxids-tell-the-order",
    says: "Each change has a zxid of its own, which is higher than that of every change before it.",
    shows: ["zxid", "czxid", "mzxid"],
    without: (step) => showing({ ...step, zxid: undefined }, ({ czxid: _, mzxid: __, pzxid: ___, ...facts }) => facts),
  },
]

const oneOrder: Named = {
  name: "writes-have-one-order",
  says: "Each write takes effect at most once, in one order for all clients, and every response shows a state in that order.",
}

/** All that a violation can name. */
export const propertiesInOrder: readonly Named[] = [...properties, oneOrder]

/** The property without which some impossible steps are possible. Undefined if there is no time to find it. */
export function findViolatedProperty(core: OrderingProblem, effort: OrderingLimits): Named | undefined {
  for (const { without, ...property } of properties) {
    if (effort.shouldStop()) return undefined
    const steps = core.steps.flatMap((step) => without(step, core.steps))
    if (search({ ...core, steps }, effort).kind === "ordered") return property
  }
  // A final read may show a state from long before the excerpt.
  const answered = core.steps.filter((step) => !isHidden(step))
  return answered.some(isFinal) && answered.some(({ kind }) => kind === "change") ? surviving : oneOrder
}
