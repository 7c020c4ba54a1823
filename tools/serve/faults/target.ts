// What a served Kafka cluster and a served ZooKeeper ensemble share for fault injection. Each is a "target" with a
// table of faults, from which the library's methods and the text commands are both derived.

import { formatSuggestion } from "../../../src/support/nearest.ts"
import type { ServerHost } from "../host.ts"
import { refuse } from "../usage.ts"
import type { ActiveFault, ActiveFaults } from "./active.ts"
import type { CaughtRequest, Moment, Undo } from "./types.ts"
import type { FaultCommandUsage } from "./usages.ts"
import type { RequestWatchers } from "./watchers.ts"

/** Injects a fault. A fault that lasts returns what is needed to undo it. */
type FaultHandler<Args extends readonly unknown[]> = (...args: Args) => ActiveFault | readonly ActiveFault[] | undefined

/** The handler of each method of a fault interface. */
export type FaultHandlers<Faults, Context> = {
  readonly [Name in keyof Faults]: Faults[Name] extends (...args: infer Args) => void
    ? FaultHandler<[Context, ...Args]>
    : never
}

/** What triggers need of a request. Only Kafka's can fail with a chosen error. */
export interface TriggerRequest
  extends Pick<CaughtRequest, "api" | "lose" | "delay">,
    Partial<Pick<CaughtRequest, "fail">> {
  readonly broker?: number
  readonly server?: number
  canFail?(code: number): boolean
}

/** A served cluster or ensemble, as faults, their commands and triggers need it. */
export interface ServedFaultTarget<Request extends TriggerRequest = TriggerRequest> {
  readonly node: "broker" | "server"
  readonly host: ServerHost
  /** What the handlers act on. `settle` lets it react, and closes the connections that a fault has cut. */
  readonly context: { readonly active: ActiveFaults; settle(): void }
  readonly handlers: Readonly<Record<string, FaultHandler<never>>>
  readonly usages: Readonly<Record<string, FaultCommandUsage>>
  readonly watchers: Pick<RequestWatchers<Request>, "add">
  /** The first is the example in messages. */
  readonly apis: readonly string[]
  readonly moments: readonly Moment[]
  /** Reads the word at a placeholder of a usage. `it` is the node that received the request. */
  parseArgument(placeholder: string | undefined, word: string, it?: number): unknown
  codeOf(error: string | number): number
}

/** Causes a fault, lets the target settle, and returns the undo. */
export function inject(target: ServedFaultTarget, name: string, [first, ...rest]: readonly unknown[]): Undo {
  const { context, handlers, usages, node } = target
  if (!Object.hasOwn(handlers, name))
    refuse(`expected a fault, found ${name}${formatSuggestion(`${name}`, Object.keys(handlers))}`)
  const placeholder = usages[name]?.[0].split(" ")[1]
  // If the first argument is the id of a node, it is validated here, so that the handlers need not do that.
  const subject = placeholder === node.toUpperCase() ? target.parseArgument(placeholder, `${first}`) : first
  try {
    return context.active.add([(handlers[name] as FaultHandler<unknown[]>)(context, subject, ...rest) ?? []].flat())
  } finally {
    context.settle()
  }
}

/** One method for each fault. They return nothing, because a test runner may call a function that a hook returns. */
export const faultMethods = <Faults>(target: ServedFaultTarget): Faults =>
  Object.fromEntries(
    Object.keys(target.handlers).map((name) => [
      name,
      (...args: unknown[]) => {
        inject(target, name, args)
      },
    ]),
  ) as Faults

/** The id of a node, as a number or as a word of a command. */
export const requireId = (ids: readonly number[], kind: string, given: number | string): number =>
  ids.find((id) => `${id}` === `${given}`) ??
  refuse(`expected a ${kind} from ${ids[0]} to ${ids.at(-1)}, found ${given}`)
