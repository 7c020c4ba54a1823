import { test } from "vitest"

/** Windows has no `sh` and no signals, and its users may not be allowed to make symbolic links. */
export const isWindows: boolean = process.platform === "win32"

/** A test that needs one of those. */
export const posixTest: ReturnType<typeof test.skipIf> = test.skipIf(isWindows)
