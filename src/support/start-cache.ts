/** What a command keeps on disk, so that it starts sooner the next time: its compiled code, and the package's parsed YAML. */
export interface StartCache {
  /** The result of `parse`, which is not called if the file had the same text in an earlier run. */
  readonly dataOf: <T>(file: string, text: string, parse: () => T) => T
  /** Writes what is new. Compiled code can be saved only until a flag of V8 changes. */
  readonly save: () => void
}

/** A parameter of the scripts that src/cli/start/load-thread.ts runs. */
declare const givenStartCache: StartCache | undefined

/** Undefined in the library, which writes no cache. */
export const startCache: StartCache | undefined = typeof givenStartCache === "undefined" ? undefined : givenStartCache
