// The tiers of the tests, and the suites of each. CONTRIBUTING.md says what they are for.
// A test file ends in `.test.ts`, and the word before that says its tier. It belongs to the first suite that matches it,
// so the last suite of each word takes all that is left, and the unit tests come last.

export type Tier = "commit" | "gate" | "release"

export interface Suite {
  /** The name of its project in vitest. */
  readonly name: string
  readonly tier: Tier
  readonly include: readonly string[]
  /**
   * Set if its tests start other programs, and have time limits. Such suites run one after another, ahead of all other work.
   * `one`: each file has the cores to itself. `several`: the files mostly wait, so they run side by side.
   */
  readonly filesAtOnce?: "one" | "several"
  readonly globalSetup?: string
}

const folders = "{src,tools,properties,conformance,examples,test}"

const realServers = { filesAtOnce: "one", globalSetup: "conformance/servers/class-archives.ts" } as const
const sharedBroker = { filesAtOnce: "one", globalSetup: "conformance/servers/shared-broker.ts" } as const

const release = (name: string, paths: readonly string[], more: Partial<Suite> = {}): Suite => ({
  name,
  tier: "release",
  include: paths.map((path) => `${path}/*.release.test.ts`),
  ...more,
})

export const suites: readonly Suite[] = [
  { name: "slow", tier: "gate", include: [`${folders}/**/*.slow.test.ts`] },
  {
    name: "applications",
    tier: "gate",
    include: [
      "conformance/chaos/{launch,locks,properties,services}.real.test.ts",
      "conformance/zookeeper/served.real.test.ts",
    ],
    filesAtOnce: "several",
  },
  { name: "real", tier: "gate", include: [`${folders}/**/*.real.test.ts`], ...sharedBroker },
  { name: "browser", tier: "gate", include: [`${folders}/**/*.browser.test.ts`], filesAtOnce: "several" },

  { name: "corpus", tier: "release", include: ["test/corpus/bugs-*.release.test.ts"] },
  release("versions", ["test/corpus/**"]),
  release("engines", ["{src/engine,test/engines}/**"]),
  release("properties", ["properties/**"]),
  release("commands", ["{src,tools,examples}/**"]),
  release("scenarios", ["test/**"]),
  release("steps", ["conformance/steps/**"]),
  release("clients", ["conformance/{chaos,clients}/**"], { filesAtOnce: "one" }),
  release("failures", ["conformance/{kafka,lockstep,servers,survive}/**"], realServers),
  release("findings", ["conformance/findings/**"], realServers),
  release("servers", ["conformance/**"], sharedBroker),

  { name: "unit", tier: "commit", include: [`${folders}/**/*.test.ts`] },
]
