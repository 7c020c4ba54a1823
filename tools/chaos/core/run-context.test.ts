import { existsSync, mkdirSync } from "node:fs"
import { dirname, join } from "node:path"
import { expect, onTestFinished, vi } from "vitest"
import { posixTest } from "../../../test/helpers/posix.ts"
import { temporaryFile } from "../../../test/helpers/temporary-file.ts"
import { runFaultPlan } from "../library.ts"

posixTest("{dir} stays one word if the temporary folder has a space", async () => {
  const sibling = temporaryFile("my", "")
  const folder = join(dirname(sibling), "my temporary-files")
  mkdirSync(folder)
  vi.stubEnv("TMPDIR", folder)
  onTestFinished(() => void vi.unstubAllEnvs())
  const options = { input: "orders", beforeRun: "rm -f {dir}/state; exit 3" }
  await expect(runFaultPlan(["true"], [], options)).rejects.toThrow("--before-run failed with exit code 3")
  expect(existsSync(sibling)).toBe(true)
})
