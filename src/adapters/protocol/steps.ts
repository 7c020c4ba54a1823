// The steps that Quorate sends to an adapter with the subject `nodes`, and the settings of such an adapter.

import * as z from "zod"
import { joinTruncated } from "../../support/nearest.ts"
import { explainInvalid } from "./connection.ts"
import type { NodeEvent, NodeSettings } from "./node-types.ts"

export const requiredNodeOperations = ["boot", "tick", "receive", "write"] as const
export const memberOperations = ["addLearner", "addVoter", "changeVoters", "removeVoter"] as const
export const optionalOperations = [
  "read",
  "crash",
  "powerLoss",
  "snapshot",
  "transferLeadership",
  "addVoter",
  "removeVoter",
  "changeVoters",
  "addLearner",
] as const

export type MemberOperation = (typeof memberOperations)[number]

export const isMemberOperation = (op: string): op is MemberOperation => memberOperations.some((one) => one === op)

/**
 * The steps that an adapter has because of its settings. `dequeue` runs the next item of a local queue. A custom step
 * goes by its name.
 */
export const listDeclaredOperations = ({ queues = [], customSteps = {} }: Partial<NodeSettings> = {}): string[] => [
  ...(queues.length > 0 ? ["dequeue"] : []),
  ...Object.keys(customSteps),
]

export const listNodeOperations = (settings: NodeSettings | undefined): readonly string[] => [
  ...requiredNodeOperations,
  ...optionalOperations,
  ...(settings?.orderedLinks ? ["reconnect"] : []),
  ...listDeclaredOperations(settings),
]

export const canRepeatMessages = ({ orderedLinks, repeatsMessages }: NodeSettings): boolean =>
  repeatsMessages ?? !orderedLinks

/** Whether an old message can arrive out of turn: after newer ones, or again. */
export const canDeliverOldMessages = (settings: NodeSettings): boolean =>
  !settings.orderedLinks || canRepeatMessages(settings)

const otherOperations = ["reconnect", "dequeue", "customStep"] as const

export interface NodeStep {
  readonly op: (typeof requiredNodeOperations | typeof optionalOperations | typeof otherOperations)[number]
  readonly node: number
  readonly from?: number
  readonly message?: unknown
  /** Identifies a read or a write. It is also the value of a write. */
  readonly request?: number
  readonly target?: number | undefined
  readonly add?: readonly number[]
  readonly remove?: readonly number[]
  readonly name?: string
  readonly queue?: string
}

/** One atomic change. */
export interface VoterChange {
  readonly add: readonly number[]
  readonly remove: readonly number[]
}

/** What a step or an event asks for. A learner is no voter. */
export function toVoterChange(request: Pick<NodeEvent | NodeStep, "op" | "target" | "add" | "remove">): VoterChange {
  const { op, target = 0, add = [], remove = [] } = request
  if (op === "changeVoters") return { add, remove }
  return { add: op === "addVoter" ? [target] : [], remove: op === "removeVoter" ? [target] : [] }
}

export const electionTicksMax = 1000

const namesMax = 10
const name = z.string().regex(/^[a-z][\w-]{0,39}$/i, "a letter, and up to 39 letters, digits, _ or -")
const takenNames: readonly string[] = [
  ...[...requiredNodeOperations, ...optionalOperations, ...otherOperations],
  ...["describe", "start", "steps", "stop", "hold", "release"],
]

const customStepSchema = z.strictObject({
  at: z.enum(["leader", "follower", "any"]).optional(),
  hasTarget: z.boolean().optional(),
})

const settingsSchema = z.strictObject({
  electionTicks: z.int().min(2).max(electionTicksMax),
  orderedLinks: z.boolean().optional(),
  repeatsMessages: z.boolean().optional(),
  synchronizedClocks: z.boolean().optional(),
  commitsWithNextWrite: z.boolean().optional(),
  queues: z.array(name).max(namesMax).optional(),
  customSteps: z
    .record(z.string(), customStepSchema)
    .superRefine((steps, context) => {
      for (const [at, key] of Object.keys(steps).entries()) {
        const refuse = (message: string): void => context.addIssue({ code: "custom", path: [key], message })
        if (at === namesMax) refuse(`expected at most ${namesMax} custom steps`)
        if (takenNames.includes(key)) refuse("expected a name that no step of Quorate has")
        for (const { message } of name.safeParse(key).error?.issues ?? []) refuse(`expected ${message}`)
      }
    })
    .optional(),
  minVoters: z.int().min(1).max(7).optional(),
  leaderReplacesVote: z.boolean().optional(),
  followerReads: z.boolean().optional(),
  preVote: z.boolean().optional(),
  checkQuorum: z.boolean().optional(),
})

export function parseSettings(fields: object, toError: (problem: string) => Error): NodeSettings {
  const problem = explainInvalid(settingsSchema, fields)
  if (problem !== undefined) throw toError(problem)
  return settingsSchema.parse(fields)
}

export function describeStep(step: NodeStep, label = "a message"): string {
  const { op, name = op, node, request, target, queue, from } = step
  const argument = request ?? target ?? (queue && `from ${queue}`) ?? (from && `of ${label} from ${from}`)
  return `${name}${argument === undefined ? "" : ` ${argument}`} at node ${node}`
}

const listedStepsMax = 6

/** Names a batch. `labels` has the label of the message that each step receives. */
export function describeSteps(steps: readonly NodeStep[], labels: readonly string[]): string {
  const names = steps.map((step, at) => describeStep(step, labels[at]))
  return names.length === 1
    ? names.join()
    : `${names.length} steps (${joinTruncated([...new Set(names)], listedStepsMax)})`
}
