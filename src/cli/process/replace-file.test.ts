import { expect, test } from "vitest"
import { replaceFile } from "./replace-file.ts"

/** Replaces a file on a system that rejects it so many times. */
function replaced(platform: NodeJS.Platform, code: string, refusals: number) {
  let attempts = 0
  let waited = 0
  const rename = (): void => {
    attempts += 1
    if (attempts <= refusals) throw Object.assign(new Error(code), { code })
  }
  const wait = (milliseconds: number): void => {
    waited += milliseconds
  }
  let error: unknown
  try {
    replaceFile("draft", "file", { platform, rename, wait })
  } catch (thrown) {
    error = thrown
  }
  return { attempts, waited, error }
}

test.each(["EPERM", "EACCES", "EBUSY"])("Windows may refuse to replace a file for a moment (%s)", (code) => {
  expect(replaced("win32", code, 3)).toEqual({ attempts: 4, waited: 60, error: undefined })
})

test("a file that stays open on Windows is an error after some seconds", () => {
  const { waited, error } = replaced("win32", "EPERM", Number.POSITIVE_INFINITY)
  expect(error).toMatchObject({ code: "EPERM" })
  expect(waited).toBeGreaterThanOrEqual(10_000)
  expect(waited).toBeLessThan(11_000)
})

test.each<[NodeJS.Platform, string]>([
  ["linux", "EPERM"],
  ["darwin", "EACCES"],
  ["win32", "ENOENT"],
])("on %s, %s is an error at once", (platform, code) => {
  expect(replaced(platform, code, 1)).toMatchObject({ attempts: 1, waited: 0, error: { code } })
})
