import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { chaosReportOf } from "../../../test/helpers/chaos/reports.ts"
import { temporaryFile } from "../../../test/helpers/temporary-file.ts"
import { formatChaosReport } from "../report-text.ts"
import { chaosFlags, parseChaosArguments } from "./flags.ts"
import { chaosHelp } from "./help.ts"
import { parseOptions } from "./options.ts"
import { parseChaosRequest } from "./request.ts"
import { serializeFailure } from "./saved.ts"

const optionsOf = (...flags: string[]) => parseOptions(parseChaosArguments(flags).values)
const config = (text: string) => temporaryFile("chaos.yaml", text)
const plan = [{ kind: "lose-response", at: "Produce", count: 1 }] as const

function request(...args: string[]) {
  const notes: string[] = []
  const { positionals, values } = parseChaosArguments(args)
  return { ...parseChaosRequest(positionals, values, (says) => notes.push(says)), notes }
}

test.each([
  "--property=order,exactly-once --timeout=5s --fault=lose-response",
  "--property=order --property=exactly-once --timeout=5s --fault=lose-response",
])("a list and repeated flags set the same options: %s", (flags) => {
  expect(optionsOf(...flags.split(" "))).toEqual({
    properties: ["order", "exactly-once"],
    timeout: 5,
    faults: ["lose-response"],
  })
})

test.each(["--property", "--skip-property", "--timeout"])("an error names %s as it was typed", (flag) => {
  expect(() => optionsOf(flag, "wrong")).toThrow(`${flag}: expected`)
})

test("the error for an unknown fault lists the valid ones once", () => {
  expect(() => optionsOf("--fault", "earthquake")).toThrow(/expected one of default, kill, .*, found earthquake$/)
})

test("help and text reports name the faults", () => {
  const fired = { "lose-response": 2, "delay-response": 0 }
  const lines = formatChaosReport(chaosReportOf([], { unfired: { "delay-response": "why" }, fired }))
  expect(lines.slice(-3)).toEqual([
    "  Faults injected: lose-response 2",
    "  Never injected: delay-response (why)",
    "  Based on: the model, not real servers",
  ])
  expect(chaosHelp).toMatch(/lose-response.*delay-response/s)
})

test("the help has every flag", () => {
  expect(Object.keys(chaosFlags).filter((flag) => !chaosHelp.includes(`--${flag}`))).toEqual([])
})

test("a config file keeps values as they were typed, and flags override it", () => {
  const file = config(`command: node app.js --port {port}
input: orders
kafka: 4.0
start-timeout: 5m
keep-going: true
skip-fault: [kill, stop]
topic: {audit: 6}
env:
  HTTP: {port}
  VERSION: 1.10
  MODE: bug
records:
  - {key: 007, value: {id: 9007199254740993, total: 1.0}}`)
  const { command, options } = request("--config", file, "--env=MODE=a=b", "--fault=kill")
  expect(command).toEqual(["node", "app.js", "--port", "{port}"])
  expect(options).toEqual({
    input: ["orders"],
    kafka: "4.0",
    startTimeout: 300,
    keepGoing: true,
    faults: ["kill"],
    skipFaults: ["stop"],
    topics: { audit: { partitions: 6 } },
    env: { HTTP: "{port}", VERSION: "1.10", MODE: "a=b" },
    records: [{ key: "007", value: '{"id":9007199254740993,"total":1.0}' }],
  })
  expect(request("--config", file, "--", "other").command).toEqual(["other"])
})

test.each(["[a=in.txt, b=in.txt]", "{a: in.txt, b: in.txt}"])(
  "records: %s reads files beside the config",
  (records) => {
    const file = config(`command: java -jar *.jar\nrecords: ${records}`)
    writeFileSync(join(file, "../in.txt"), "x\ny")
    const { command, options } = request("--config", file)
    expect([command, options.input]).toEqual([
      ["sh", "-c", "java -jar *.jar"],
      ["a", "b"],
    ])
    expect(options.records?.map(({ topic, value }) => `${topic}${value}`)).toEqual(["ax", "bx", "ay", "by"])
    expect(() => request("--config", file, "--save", join(file, "../in.txt"))).toThrow("would overwrite")
  },
)

test.each([
  ["beforeRun: x", "did you mean before-run"],
  ["timeout: 30", "timeout: expected a time such as 60s"],
  ["fault: [kil]", "did you mean kill"],
  ["keep-going: yes", "expected true or false"],
  ["load: [a, b]", "expected a single value"],
  ["allow-overcount: true", "allow-overcount: has no effect"],
  ["env: [A]", "expected NAME=VALUE"],
  ["results: {dir}/rows", "Put quotes around"],
  ["records: [{key: a, value: b, topc: c}]", "did you mean topic"],
])("the config line %s is rejected", (line, says) => {
  expect(() => request("--config", config(`command: app\ninput: a\n${line}\n`))).toThrow(
    new RegExp(`chaos.yaml:3:.*${says}`, "s"),
  )
})

test.each([
  ["--allow-overcount", "--allow-overcount: has no effect"],
  ["--replay=x --skip-fault=kill", "--skip-fault: cannot be combined with --replay"],
  ["--config=a --config=b", "expected one file"],
])("%s is rejected", (flags, says) => {
  expect(() => request("--input=a", ...flags.split(" "), "--", "app")).toThrow(says)
})

test("a saved failure keeps the keys of its format, and flags override them on replay", () => {
  const text = serializeFailure(optionsOf("--input=a", "--property=order", "--timeout=5s", "--port=9092", "--seed=3"), {
    plan,
    timeline: ["a"],
  })
  const same = { input: ["a"], plan }
  const replay = (saved: string, ...flags: string[]) =>
    request("--replay", temporaryFile("saved.json", saved), ...flags, "--", "app").options
  expect(JSON.parse(text)).toEqual({
    format: "quorate-chaos/2",
    timeline: ["a"],
    properties: ["order"],
    timeout: 5,
    ...same,
  })
  expect(replay(text)).toEqual({ properties: ["order"], timeout: 5, ...same })
  expect(replay(text, "--property=exactly-once", "--timeout=9s")).toEqual({
    properties: ["exactly-once"],
    timeout: 9,
    ...same,
  })
  expect(replay(text, "--skip-property=order")).toEqual({
    properties: [],
    skipProperties: ["order"],
    timeout: 5,
    ...same,
  })
  for (const key of ["command", "load", "results", "beforeRun", "env", "proxy"])
    expect(() => replay(text.replace("timeout", key))).toThrow("expected a known key")
})

test("the replay command restores what a saved failure leaves out", () => {
  const file = config(`command: secret {proxy}
input: a
fault: kill
runs: 99
proxy: localhost:5432
records: [{key: null, valueBase64: AMgB, headersBase64: {h: /w==}}]`)
  const found = request("--config", file, "--results=-secret", "--env=A=secret", "--id-field=column 2")
  const text = serializeFailure(found.options, { plan, timeline: ["localhost:5432 is down"] })
  expect(text).not.toMatch(/secret|5432/)
  const saved = temporaryFile("saved.json", text)
  const again = request(...found.argumentsToReplay(saved).slice(1))
  expect(again.options).toEqual({ ...found.options, faults: undefined, runs: undefined, plan })
  expect(() => request("--replay", saved, "--", "app")).toThrow("found with --env, --results and --proxy")
  expect(request("--replay", saved, "--config", file, "--results=x").notes.join()).toContain("found with --env,")
})

test.each([
  ["--zookeeper=3 --input=a", "--input: only for Kafka"],
  ["--zookeeper=3 --records=a", "--records: only for Kafka"],
  ["--input=a --leading=b", "--leading: only for locks"],
  ["--zookeeper=3 --fault=outage", "--fault: expected"],
  ["--zookeeper=1 --fault=crash-server", "at least 3 servers"],
  ["--zookeeper=3 --env=A={brokers}", "The servers are in {zookeeper}"],
  ["--zookeeper=3 --leading=(", "--leading: Invalid regular expression"],
])("%s is refused", (flags, says) => expect(() => request(...flags.split(" "), "--", "app")).toThrow(says))

test("a failure on ZooKeeper is replayed with the options of its config file", () => {
  const { options } = request(
    "--config",
    config("zookeeper: 5\nleading: job\ntimeout: 9s\nfault: silence\ncommand: app"),
  )
  const failure = { plan: [{ kind: "lose-response", at: { api: "create", from: 2, count: 1 } }], timeline: [] }
  const saved = temporaryFile("found.json", serializeFailure(options, failure))
  expect(request("--replay", saved, "--", "app").options).toEqual({
    zookeeper: 5,
    leading: "job",
    timeout: 9,
    plan: failure.plan,
  })
})

test("an error that quotes the config file masks its secrets", () => {
  const file = temporaryFile("chaos.yaml", "command: app\ninput: a\nenv: postgres://shop:made-up@db\n")
  expect(() => parseChaosRequest([], { config: [file] }, expect.fail)).toThrow(/^(?!.*made-up).*env/s)
})

test.each([
  ["topic: [a, a]", "topic: expected each topic once"],
  ["set: [nonsense]", "set: expected KEY=VALUE"],
  ["leading: yes", "leading: only for locks and elections"],
  ["ready: (", "ready: "],
  ["html: page.txt", "html: expected a file that ends with .html"],
])("every check of an option reports the line of the config file: %s", (line, says) => {
  expect(() => request("--config", config(`command: app\ninput: orders\n${line}\n`))).toThrow(`:3:1: ${says}`)
})

test("a report explains why nothing-lost had nothing to check", () => {
  const checks = { "nothing-lost": 0, order: 0 }
  const lines = formatChaosReport(chaosReportOf([], { checks }))
  expect(lines).toContain("  Nothing to check for: nothing-lost (it is about reported acknowledgements), order")
})
