import { join } from "node:path"
import { packageRoot } from "../../src/support/package-root.ts"
import { type ClientLibrary, installProgram } from "../clients/install.ts"
import { libraries } from "../clients/libraries.ts"

/** A bug in a lock or an election. A later release fixes it, or else the program's argument `fixed` avoids it. */
interface LockBug {
  /** A file in `programs`. */
  readonly program: string
  readonly library: ClientLibrary
  readonly fixedLibrary?: ClientLibrary
}

/** By the project and the number of the report, if there is one. */
export const lockBugs = {
  "kazoo-two-leaders": { program: "busy-leader.py", library: libraries.kazoo },
  "go-zookeeper-229": { program: "turns.go", library: libraries.goZooKeeper },
  "kazoo-732": { program: "try-lock.py", library: libraries.kazoo },
  "curator-696": {
    program: "Latch.java",
    library: { ...libraries.curator, version: "5.6.0" },
    fixedLibrary: libraries.curator,
  },
} as const satisfies Record<string, LockBug>

/** Installs the library, and returns the command of the faulty or the fixed program. */
export function installLockProgram(
  { program, library, fixedLibrary }: LockBug,
  isFixed: boolean,
): readonly [string, ...string[]] {
  const source = join(packageRoot, "conformance/locks/programs", program)
  if (!isFixed) return installProgram(library, source)
  return fixedLibrary ? installProgram(fixedLibrary, source) : [...installProgram(library, source), "fixed"]
}
