import type { ComponentCatalogue } from "./catalogue.ts"
import type { StatePlace } from "./place.ts"
import type { ReadRecorder } from "./read-recorder.ts"

/** Runs a function on a row and records what it reads. The caller ends the recording. */
export type StableRun = <T>(row: Int32Array, run: () => T) => T

/**
 * A function that has listed the names of a record depends on all its parts. If the catalogue changes that record during the run, the
 * recorded reads may lack a part. The function then runs again.
 */
export function newStableRun(
  catalogue: Pick<ComponentCatalogue<object>, "onChange">,
  recorder: ReadRecorder,
): StableRun {
  // The places that have changed during the run. They are compared with the listed records only at its end, because a stage has a
  // recording of its own, and what it has listed reaches this recorder later.
  const changed: StatePlace[] = []
  catalogue.onChange((place) => void changed.push(place))
  return (row, run) => {
    for (;;) {
      if (changed.length > 0) changed.length = 0
      recorder.begin(row)
      const result = run()
      if (changed.length === 0 || !changed.some((place) => recorder.listed.has(place))) return result
    }
  }
}
