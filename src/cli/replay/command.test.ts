import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { fileIn, quorate, toyDemonstration, toyRoot } from "../../../test/helpers/toy-io.ts"
import { expectTranscript } from "../../../test/helpers/transcript.ts"
import { packageRoot } from "../../support/package-root.ts"

const root = toyRoot()
const crash = (broker: unknown) => ({ action: "CrashBroker", choice: { broker } })

/** Saves steps in a cluster in which one broker may crash. */
function save(steps: readonly object[]): string {
  const trace = { extends: "recommended", property: "replicas-agree", config: { budgets: { brokerCrashes: 1 } }, steps }
  return fileIn(root, "by-hand.yaml", JSON.stringify(trace))
}

const replay = (steps: readonly object[], ...words: readonly string[]) =>
  quorate(root, ["replay", save(steps), ...words], { width: 1_000 }, toyDemonstration, systems)

test.each([
  {
    steps: [{ action: "CrashBroker", choice: { brokr: 1 } }],
    transcript: "transcripts/refused-unknown-field.txt",
    json: { kind: "unknown-choice", field: "brokr", budget: null },
  },
  {
    steps: [crash("1")],
    transcript: "transcripts/refused-wrong-value.txt",
    json: { field: "broker", possible: [{ broker: 1 }, { broker: 2 }, { broker: 3 }] },
  },
  {
    steps: [crash(1), crash(2)],
    transcript: "transcripts/refused-spent-budget.txt",
    json: { step: 2, kind: "not-enabled", budget: "brokerCrashes", possible: [] },
  },
  {
    steps: [{ action: "RestartBroker", choice: { broker: 1 } }],
    transcript: "transcripts/refused-not-enabled.txt",
    json: { reads: [{ path: "brokers.1.status", value: "up" }] },
  },
] as const)("a refused step says why: $transcript", async ({ steps, transcript, json }) => {
  expect(await expectTranscript(transcript, ["replay", save(steps)])).toMatchObject({ code: 2 })
  expect(JSON.parse(replay(steps, "--json").out)).toMatchObject({ verdict: "undecided", refused: json })
})

const replayBug = (...words: readonly string[]) =>
  quorate(packageRoot, ["replay", ...words], { width: 1_000 }, toyDemonstration, systems)

test("a step that --set makes impossible is left out with its reason, and others that check nothing are undecided", async () => {
  const words = ["KIP-101", "--set", "budgets.records=0"]
  expect(await expectTranscript("transcripts/avoided.txt", ["replay", ...words])).toMatchObject({ code: 2 })
  const json = JSON.parse(replayBug(...words, "--json").out)
  expect([json.verdict, json.outcome, json.leftOut[0].budget]).toEqual(["undecided", "avoided", "records"])
})

test("KIP-101 is fixed with the rule of today", async () => {
  const { code, out } = await expectTranscript("transcripts/fixed.txt", [
    "replay",
    "KIP-101",
    "--set",
    "kafka.truncation=fetch",
  ])
  expect([code, out]).toEqual([0, expect.stringMatching(/\n✓ passed: .* \(fixed\)/)])
})

test.each([
  ["undecided", "kafka.truncation=fetch budgets.records=0"],
  ["undecided", "kafka.acks=[0]"],
  ["passed", "budgets.preferredElections=0"],
])("KIP-101 is only avoided, and %s, with %s", (verdict, settings) => {
  const { out } = replayBug("KIP-101", "--json", ...settings.split(" ").flatMap((one) => ["--set", one]))
  expect(JSON.parse(out)).toMatchObject({ verdict, outcome: "avoided" })
})

test.each([[], ["--set", "kafka.truncation=none"]])(
  "steps that never violated the property are not called fixed: %s",
  (...words) => {
    expect(JSON.parse(replay([crash(1)], "--json", ...words).out).outcome).toBe("not-reproduced")
  },
)

test("an unknown action points to the list of actions", async () => {
  const file = save([{ action: "Crash", choice: {} }])
  expect(await expectTranscript("transcripts/unknown-action.txt", ["replay", file])).toMatchObject({ code: 65 })
})

test("a trace written by hand runs with the rules of its profile, for the controllers too", () => {
  const trace = {
    model: "kraft",
    property: "cluster-heals",
    config: {
      kraft: { grain: "voters", controllers: 1, spareControllers: 0 },
      kafka: { profile: "kafka-3.3", brokers: 1, clients: 0, topics: { orders: { replicationFactor: 1 } } },
      budgets: { controllerDiskLosses: 1 },
    },
    steps: ["CrashController", "RestartControllerWithoutDisk"].map((action) => ({ action, choice: { voter: 1 } })),
  }
  const file = fileIn(root, "wiped.yaml", JSON.stringify(trace))
  const { out } = replayBug(file)
  expect(out).toContain("is elected leader of epoch 1 of the quorum")
  expect(replayBug(file, "--set", "kafka.profile=kafka-3.3").out).toBe(out)
})

test("a fix may remove an action of the trace, whose step is then skipped", () => {
  const words = ["replay", "KAFKA-13207", "--set", "kafka.lateTruncation=dropped"]
  const { code, out, err } = quorate(packageRoot, words, { width: 1_000 }, toyDemonstration, systems)
  expect([code, out], err).toEqual([0, expect.stringContaining("TruncateDiverged")])
})
