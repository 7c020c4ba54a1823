// Observes the decisions in which a replaced rule differs from the original.
//
// The models call rules deep inside guards and effects, and know nothing of this. So the wrapper of each rule reports a difference to the
// innermost `collectDifferences` that is running. Rules are pure, so what a step collects depends only on its state and its choice.
import { type Action, enabledSteps, type Model, type Property, unless, type Where } from "../../engine/index.ts"

/**
 * One call of a replaced rule whose result differs from the original's. A "restated" property only repeats what the
 * original rule does, so any other rule would violate it.
 */
export interface RuleDifference {
  readonly rule: string
  readonly result: unknown
  readonly original: unknown
  /** The restated properties that this result goes against. */
  readonly contradicted: readonly string[]
  /** The fields of the input that explain the result. */
  listInputs(): Readonly<Record<string, unknown>>
}

let collected: RuleDifference[] | undefined

export function reportDifference(difference: RuleDifference): void {
  collected?.push(difference)
}

export function collectDifferences(run: () => unknown): readonly RuleDifference[] {
  const outer = collected
  const inner: RuleDifference[] = []
  collected = inner
  try {
    run()
  } finally {
    collected = outer
  }
  outer?.push(...inner)
  return inner
}

/** Any call of a replaced rule. */
export interface RuleCall {
  readonly rule: string
  /** The input as JSON. */
  readonly inputText: string
  readonly differs: boolean
  /** Whether the rule would differ from its original on another input. Ask only during the call. */
  differsOn(input: unknown): boolean
}

let callObserver: ((call: RuleCall) => void) | undefined

export const reportCall = (call: RuleCall): void => callObserver?.(call)

/** Passes the calls that `run` makes to this observer alone. */
export function observeCalls<T>(observer: typeof callObserver, run: () => T): T {
  const outer = callObserver
  callObserver = observer
  try {
    return run()
  } finally {
    callObserver = outer
  }
}

/** The field of the history with the sorted names of the restated properties that a replaced rule has decided against in this run. */
const skippedField = "skippedProperties"

interface TrackedState {
  readonly history: { [skippedField]?: readonly string[] }
}

/** Receives the name of a property when a run begins to skip it. */
type SkipListener = (property: string) => void

/** The same model, whose history also says which restated properties a rule has decided against. */
export function withSkippedProperties(model: Model<object>, onSkip: SkipListener): Model<object> {
  const track = (action: Action<object>): Action<object> => ({
    ...action,
    effect(draft, choice) {
      // The guard runs again, because a rule can differ there too: a looser quorum rule enables a step that the original refuses.
      const differences = collectDifferences(() => {
        action.guard(draft, choice)
        action.effect(draft, choice)
      })
      const names = differences.flatMap(({ contradicted }) => contradicted)
      if (names.length === 0) return
      for (const name of names) onSkip(name)
      const { history } = draft as TrackedState
      history[skippedField] = [...new Set([...(history[skippedField] ?? []), ...names])].sort()
    },
  })
  return { ...model, actions: model.actions.map(track) }
}

/**
 * A property that is skipped once a replaced rule has decided against it. A stricter rule stalls a system by refusing steps, which leaves
 * nothing in the history. So a liveness property also looks at the refusals in the settled state.
 */
export function unlessContradicted(
  property: Property<object>,
  buildModel: () => Model<object>,
  onSkip: SkipListener,
): Property<object> {
  const { name } = property
  const skipping = unless(property, (state) => (state as TrackedState).history[skippedField]?.includes(name) === true)
  if (skipping.kind !== "afterHealing") return skipping
  let model: Model<object> | undefined
  return {
    ...skipping,
    broken(state: object) {
      let where = null as Where | null
      const differences = collectDifferences(() => {
        where = skipping.broken(state)
        if (where === null) return
        model ??= buildModel()
        // Evaluates all guards only to collect their rule calls. It gets a plain copy, because a search passes a view
        // of the state, which cannot be frozen.
        enabledSteps(model, JSON.parse(JSON.stringify(state)) as object)
      })
      if (where === null || !differences.some(({ contradicted }) => contradicted.includes(name))) return where
      onSkip(name)
      return null
    },
  }
}
