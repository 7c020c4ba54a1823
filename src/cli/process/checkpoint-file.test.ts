import { spawnSync } from "node:child_process"
import { existsSync, mkdirSync, readdirSync, readFileSync, readlinkSync, symlinkSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { describe, expect, test } from "vitest"
import { posixTest } from "../../../test/helpers/posix.ts"
import { fileIn, toyRoot } from "../../../test/helpers/toy-io.ts"
import { twoPhase } from "../../../test/helpers/toys/two-phase.ts"
import { exhaustive } from "../../engine/index.ts"
import { openCheckpointFile } from "./checkpoint-file.ts"

const bytes = (text: string): Uint8Array[] => [new TextEncoder().encode(text)]

function place(name = "a.search") {
  const folder = toyRoot()
  let time = 0
  const now = () => time
  const path = join(folder, name)
  return {
    folder,
    path,
    open: (every = 60) => openCheckpointFile(path, every, now),
    pass: (seconds: number) => {
      time += seconds
    },
    drafts: () => readdirSync(folder).filter((file) => file.endsWith(".tmp")),
  }
}

/** Files that this process has open in a folder. Only Linux can tell. */
const openIn = (folder: string): readonly string[] =>
  readdirSync("/proc/self/fd").flatMap((id) => {
    try {
      return [readlinkSync(`/proc/self/fd/${id}`)].filter((file) => file.startsWith(folder))
    } catch {
      return []
    }
  })

const onLinux = test.skipIf(process.platform !== "linux")

describe("a full disk", () => {
  onLinux("leaves the old file whole, no draft, and no file open", () => {
    const { folder, path, open, pass, drafts } = place()
    const checkpoint = open()
    checkpoint.save(bytes("old"))
    pass(60)
    expect(checkpoint.isDue()).toBe(true)
    symlinkSync("/dev/full", `${path}.${process.pid}.tmp`)
    expect(() => checkpoint.save(bytes("new"))).toThrow(
      expect.objectContaining({
        code: "FILE",
        message: `${path}: the search cannot be saved there: no space is left on the disk`,
      }),
    )
    expect([readFileSync(path, "utf8"), drafts(), openIn(folder), openIn("/dev/full")]).toEqual(["old", [], [], []])
    expect(checkpoint.isDue()).toBe(false)
    pass(60)
    expect(checkpoint.isDue()).toBe(true)
    checkpoint.save(bytes("new"))
    expect(readFileSync(path, "utf8")).toBe("new")
  })
})

onLinux("nothing holds the file open while a resumed search replaces it", () => {
  const { folder, open } = place()
  const search = (maxStates: number) => {
    const { isDue: _, load, save } = open(0)
    const seen: (readonly string[])[] = []
    const watched = (parts: Iterable<Uint8Array>): void => {
      seen.push(openIn(folder))
      save(parts)
    }
    const { states } = exhaustive(twoPhase(4), [], {
      maxStates,
      checkpoint: { isDue: () => true, load, save: watched },
    })
    return { distinct: states.distinct, seen }
  }
  search(500)
  const { distinct, seen } = search(2_000)
  expect(distinct).toBe(1_568)
  expect(seen.length).toBeGreaterThan(0)
  expect(seen.flat()).toEqual([])
})

posixTest("a reading keeps to one save, although another check replaces the file", () => {
  const { open } = place()
  open().save(bytes("first save"))
  const { load } = open()
  const read = (count: number): string => new TextDecoder().decode(load?.(count))
  const start = read(3)
  open().save(bytes("another save"))
  expect([start, read(100), read(1)]).toEqual(["fir", "st save", ""])
})

test("an error of the search is passed on as it is", () => {
  const { open, drafts } = place()
  function* failing(): Iterable<Uint8Array> {
    yield* bytes("half")
    throw new RangeError("of the search")
  }
  expect(() => open().save(failing())).toThrow(new RangeError("of the search"))
  expect(drafts()).toEqual([])
})

test("a file that cannot be written is refused before the search starts", () => {
  const { open } = place("missing/a.search")
  expect(open).toThrow(
    expect.objectContaining({ code: "FILE", message: expect.stringMatching(/there is no such folder$/) }),
  )
})

posixTest("a link stays a link", () => {
  const { folder, path, open } = place()
  mkdirSync(join(folder, "big"))
  const target = fileIn(folder, "big/real.search", "old")
  symlinkSync(target, path)
  open().save(bytes("new"))
  expect([readlinkSync(path), readFileSync(target, "utf8")]).toEqual([target, "new"])
})

test("drafts of processes that were killed are removed, and no others", () => {
  const { path, open, drafts } = place()
  const { pid } = spawnSync(process.execPath, ["--version"])
  const killed = `${path}.${pid}.tmp`
  const running = `${path}.${process.ppid}.tmp`
  const other = `${path}.old.tmp`
  for (const draft of [killed, running, other]) writeFileSync(draft, "half")
  open()
  expect([existsSync(killed), drafts().length]).toEqual([false, 2])
})
