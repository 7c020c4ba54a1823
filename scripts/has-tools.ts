import { existsSync } from "node:fs"
import { join } from "node:path"
import { packageRoot } from "../src/support/package-root.ts"

/** The core also builds, and its tests also run, with `tools` deleted. */
export const hasTools: boolean = existsSync(join(packageRoot, "tools"))
