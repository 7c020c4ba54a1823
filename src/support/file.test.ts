import { spawnSync } from "node:child_process"
import { writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect } from "vitest"
import { posixTest } from "../../test/helpers/posix.ts"
import { describeFileError } from "./file.ts"

posixTest("a readable program without its execute bit is not called unreadable", () => {
  const program = join(tmpdir(), "not-executable")
  writeFileSync(program, "", { mode: 0o644 })
  expect(describeFileError(spawnSync(program).error)).toBe("permission denied")
})
