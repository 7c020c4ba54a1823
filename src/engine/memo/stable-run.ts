import type { ComponentCatalogue } from "./catalogue.ts"
import type { ReadRecorder } from "./read-recorder.ts"

/** Runs a function on a row and records what it reads. The caller ends the recording. */
export type StableRun = <T>(row: Int32Array, run: () => T) => T

/** If a record changes in the catalogue after the function has listed its names, the reads lack a part. The function then runs again. */
export function newStableRun(
  catalogue: Pick<ComponentCatalogue<object>, "onChange">,
  recorder: ReadRecorder,
): StableRun {
  let isOutdated = false
  catalogue.onChange((place) => {
    isOutdated ||= recorder.listed.has(place)
  })
  return (row, run) => {
    for (;;) {
      isOutdated = false
      recorder.begin(row)
      const result = run()
      if (!isOutdated) return result
    }
  }
}
