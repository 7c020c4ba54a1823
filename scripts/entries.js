// The sources of the package's entries. They are in `tools`, which adds to the core. Without that folder, the core is built alone.
import { hasTools } from "./has-tools.ts"

/** The folder with `bin.ts` and `worker.ts`. */
export const commandFolder = hasTools ? "tools" : "src/cli"

/** By the name of the built file, the source of `quorate` and of `quorate/serve`, without its suffix. */
export const libraryEntries = hasTools ? { index: "tools/index", serve: "tools/serve/index" } : { index: "src/index" }
