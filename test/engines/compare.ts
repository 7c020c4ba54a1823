import { pathToFileURL } from "node:url"
import { MessageChannel, receiveMessageOnPort } from "node:worker_threads"
import { afterAll, expect } from "vitest"
import { newSearchThreads } from "../../src/cli/process/search-threads.ts"
import {
  type Crew,
  type ExhaustiveOptions,
  type ExploreOptions,
  exhaustive,
  explore,
  type Property,
  type RunCrew,
} from "../../src/engine/index.ts"
import type { System } from "../../src/formats/spec/system.ts"
import { compiled } from "../setup/compiled.ts"

interface Compared {
  readonly system: System
  readonly config: unknown
  readonly properties: readonly Property<object>[]
}

const threads = newSearchThreads(pathToFileURL(compiled("src/cli/worker.ts")), 1)
afterAll(() => threads.end())

/**
 * Searches with the loops in TypeScript, with the kernel, and with the kernel on two threads. The second thread takes part from the
 * first state on. The reports must be the same text, except for the figures that measure the work.
 */
export function sameSearches({ system, config, properties }: Compared, options: ExhaustiveOptions = {}) {
  const job = { system: system.name, config, symmetry: options.symmetry ?? false, verify: false }
  const crew: Crew = { threads: 2, start: (memory, names) => threads.start({ ...job, properties: names, memory }, 2) }
  const search = (how: ExhaustiveOptions) => {
    const { workers, bytesPerState, learned, ...report } = exhaustive(system.model(config), properties, {
      ...options,
      ...how,
    })
    expect(workers).toBe(how.crew?.threads ?? 1)
    return report
  }
  const reference = search({ kernelBytes: 0 })
  for (const how of [{}, { crew }]) expect(JSON.stringify(search(how))).toBe(JSON.stringify(reference))
  return reference
}

/** Makes random runs on one thread and on two. An early violation can come before the second thread has made a run. */
export function sameRuns({ system, config, properties }: Compared, options: ExploreOptions) {
  const job = {
    system: system.name,
    config,
    properties: properties.map(({ name }) => name),
    isWatched: false,
    goal: undefined,
  }
  const { port1, port2 } = new MessageChannel()
  const crew: RunCrew = {
    threads: () => 2,
    start: (runs) => threads.startRuns({ ...job, runs }, [port2], (error) => expect.fail(error.message)),
    receive: () => receiveMessageOnPort(port1)?.message,
  }
  const alone = explore(system.model(config), properties, options)
  const together = explore(system.model(config), properties, { ...options, crew })
  port1.close()
  expect(JSON.stringify(together)).toBe(JSON.stringify(alone))
  return alone
}
