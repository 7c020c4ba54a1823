import { useRef, useState } from "preact/hooks"
import type { Step } from "../../engine/index.ts"
import type { TracePage } from "../page-data.ts"
import { writeAddress } from "./address.ts"
import type { Departure, Explorer, OwnRun, PossibleStep } from "./explorer.ts"

/** Only the browser has it, so that the command does not load every model to render a page. */
export type ExplorerFactory = (page: TracePage) => Explorer | undefined

/** The run of the reader, and how to change it. */
export interface RunControl {
  /** Undefined while the page shows its own trace. */
  readonly own: OwnRun | undefined
  /** What could happen after a step; undefined where the page cannot run the model. */
  readonly choicesAfter: (number: number) => readonly PossibleStep[] | undefined
  /** The departure that keeps the shown steps up to a number, and adds one. Without a step, the system settles. */
  readonly leaveAfter: (number: number, step?: Step) => Departure
  /** Shows a run. Without a departure, or with an impossible one, that is the page's own trace. */
  readonly follow: (departure: Departure | undefined) => OwnRun | undefined
}

export function useRun(page: TracePage, createExplorer: ExplorerFactory | undefined): RunControl {
  const [own, setOwn] = useState<OwnRun>()
  // Building a model takes a moment, so it waits until somebody wants to run it.
  const known = useRef<{ readonly explorer: Explorer | undefined }>(null)
  const explorer = (): Explorer | undefined => {
    known.current ??= { explorer: createExplorer?.(page) }
    return known.current.explorer
  }
  const stepsUpTo = (number: number): readonly Step[] =>
    (own ?? page).run.picture.steps.slice(0, number).map(({ step }) => step)

  return {
    own,
    choicesAfter: (number) => explorer()?.next(stepsUpTo(number)),
    leaveAfter(number, step) {
      // A departure counts from the page's own trace. So in a reader's run, the earlier departure stays if it lies before this step.
      const after = Math.min(number, own?.departure.after ?? number)
      return { after, taken: [...stepsUpTo(number).slice(after), ...(step ? [step] : [])], settles: step === undefined }
    },
    follow(departure) {
      const followed = departure && explorer()?.follow(departure)
      setOwn(followed)
      writeAddress(followed?.departure)
      return followed
    },
  }
}
