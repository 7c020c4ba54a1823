import { expect, test } from "vitest"
import type { SurviveOptions } from "../../src/commands/survive/options.ts"
import { survive } from "../../src/commands/survive/survive.ts"
import { combined, compose, described, kraftNodes, threeReplicas } from "../../test/helpers/survive/operator-files.ts"
import { fileIn, quorate, toyRoot } from "../../test/helpers/toy-io.ts"

const root = toyRoot()
const text = compose(kraftNodes([combined, combined, combined], () => threeReplicas))
const file = fileIn(root, "cluster/compose.yaml", text)

test("the function returns what the command prints with --json", () => {
  const report = survive({ files: [file], minInsyncReplicas: 3, require: ["any broker"], events: 1 })
  const { out } = quorate(root, [
    "survive",
    file,
    "--min-isr",
    "3",
    "--require",
    "any broker",
    "--events",
    "1",
    "--json",
  ])
  expect(report).toEqual(JSON.parse(out))
  expect(report.requirements).toMatchObject([{ isMet: false, broken: "writes" }])
})

test("a text means the same as a file with that name, also with a byte order mark and Windows line ends", () => {
  const windows = `\ufeff${text.replaceAll("\n", "\r\n")}`
  expect(survive({ texts: { [file]: windows }, events: 1 })).toEqual(survive({ files: [file], events: 1 }))
})

test("files and texts describe one cluster together", () => {
  const texts = { "topics.txt": described("orders", "min.insync.replicas=1", "1,2") }
  expect(survive({ files: [file], texts, events: 1 })).toMatchObject({
    topics: ["orders"],
    cluster: { brokers: 3, replicationFactor: 2, metadata: { controllers: 3 } },
  })
})

test("an error escapes the control characters of an option, in the function and in the command", () => {
  expect(() => survive({ kafka: "\u001b[31m" })).toThrow("\\u001b[31m")
  expect(quorate(root, ["survive", "--brokers", "\u001b[31m"]).err).toContain("\\u001b[31m")
})

test.each([
  [{ brokers: -1 }, "survive: brokers: expected a whole number from 0 to 1000, found -1"],
  [{ events: 2.5 }, "survive: events: expected a whole number from 1 to 8, found 2.5"],
  [{ broker: 3 }, "found broker; did you mean brokers?"],
  [{ require: "any broker" }, "survive: require: expected a list"],
  [{ files: [] }, "expected a file or a text, found none"],
  [{ texts: {} }, "expected a file or a text, found none"],
  [{ zookeeper: 3, controllers: 3 }, "found both"],
  [{ texts: { "notes.txt": "Dear all" } }, "notes.txt"],
  ["compose.yaml", "survive: options: expected a map"],
])("refuses %j", (options, says) => {
  expect(() => survive(options as SurviveOptions)).toThrow(
    expect.objectContaining({ name: "QuorateError", message: expect.stringContaining(says) }),
  )
})
