import { formatSuggestion } from "../../support/nearest.ts"
import type { Host } from "../host.ts"
import { refuse } from "../usage.ts"
import type { ActiveFaults, Damage } from "./active.ts"
import type { CaughtRequest, Moment, Undo } from "./types.ts"
import type { Usage } from "./usages.ts"
import type { Watchers } from "./watchers.ts"

/** Injects a fault. A fault that lasts returns what is needed to undo it. */
type Cause<Args extends readonly unknown[]> = (...args: Args) => Damage | readonly Damage[] | undefined

/** The handler of each method of a fault interface. */
export type Causes<Faults, Scene> = {
  readonly [Name in keyof Faults]: Faults[Name] extends (...args: infer Args) => void ? Cause<[Scene, ...Args]> : never
}

/** What triggers need of a request. Only Kafka's can fail with a chosen error. */
export interface Catch extends Pick<CaughtRequest, "api" | "lose" | "delay">, Partial<Pick<CaughtRequest, "fail">> {
  readonly broker?: number
  readonly server?: number
  canFail?(code: number): boolean
}

/** A served cluster or ensemble, as faults, their commands and triggers need it. */
export interface Target<Request extends Catch = Catch> {
  readonly node: "broker" | "server"
  readonly host: Host
  /** What the handlers act on. `settle` lets it react, and closes the connections that a fault has cut. */
  readonly scene: { readonly active: ActiveFaults; settle(): void }
  readonly causes: Readonly<Record<string, Cause<never>>>
  readonly usages: Readonly<Record<string, Usage>>
  readonly watchers: Pick<Watchers<Request>, "add">
  /** The first is the example in messages. */
  readonly apis: readonly string[]
  readonly moments: readonly Moment[]
  /** Reads the word at a placeholder of a usage. `it` is the node that received the request. */
  argumentIn(placeholder: string | undefined, word: string, it?: number): unknown
  codeOf(error: string | number): number
}

/** Causes a fault, lets the target settle, and returns the undo. */
export function inject(target: Target, name: string, [first, ...rest]: readonly unknown[]): Undo {
  const { scene, causes, usages, node } = target
  if (!Object.hasOwn(causes, name))
    refuse(`expected a fault, found ${name}${formatSuggestion(`${name}`, Object.keys(causes))}`)
  const placeholder = usages[name]?.[0].split(" ")[1]
  const subject = placeholder === node.toUpperCase() ? target.argumentIn(placeholder, `${first}`) : first
  try {
    return scene.active.add([(causes[name] as Cause<unknown[]>)(scene, subject, ...rest) ?? []].flat())
  } finally {
    scene.settle()
  }
}

/** One method for each fault. They return nothing, because a test runner may call a function that a hook returns. */
export const faultMethods = <Faults>(target: Target): Faults =>
  Object.fromEntries(
    Object.keys(target.causes).map((name) => [
      name,
      (...args: unknown[]) => {
        inject(target, name, args)
      },
    ]),
  ) as Faults

/** The id of a node, as a number or as a word of a command. */
export const idAmong = (ids: readonly number[], kind: string, given: number | string): number =>
  ids.find((id) => `${id}` === `${given}`) ??
  refuse(`expected a ${kind} from ${ids[0]} to ${ids.at(-1)}, found ${given}`)
