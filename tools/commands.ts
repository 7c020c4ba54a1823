// The commands of `quorate`: those of the core, and the tools. The main thread reads this table too, so it imports their code on demand.
import { type Command, type Commands, coreTable } from "../src/cli/commands.ts"

const table: Readonly<Record<string, Command>> = {
  ...coreTable,
  replay: { ...coreTable.replay, load: async () => (await import("./real/cli/command.ts")).replay },
  test: {
    ...coreTable.test,
    load: async () => (await import("./test/cli/command.ts")).test,
    helpLine: {
      usage: "test URL",
      says: "does a live server respond like Kafka or ZooKeeper? --adapter tests your log or quorum",
    },
  },
  explain: { ...coreTable.explain, load: async () => (await import("./test/cli/explain.ts")).explain },
  serve: {
    load: async () => (await import("./serve/cli/command.ts")).serve,
    helpLine: {
      usage: "serve",
      says: "Kafka or ZooKeeper for your tests, with fault injection. It needs neither Java nor Docker",
      before: "test",
    },
    systems: "none",
    compiler: "unchanged",
    input: "console",
    followsLauncher: true,
    endsThread: true,
    pointsToHelp: true,
  },
  chaos: {
    load: async () => (await import("./chaos/cli/command.ts")).chaos,
    helpLine: {
      usage: "chaos -- COMMAND…",
      says: "run your application under random faults, and find the smallest set that fails",
      before: "test",
    },
    systems: "none",
    onStop: "clean up",
    followsLauncher: true,
    pointsToHelp: true,
  },
  survive: {
    load: async () => (await import("./survive/cli/command.ts")).survive,
    helpLine: {
      usage: "survive [FILE…]",
      says: "which failures stop your cluster, and which lose a record?",
      before: "bugs",
    },
    systems: "none",
    pointsToHelp: true,
    compiler: "late",
  },
  vectors: {
    load: async () => (await import("./vectors/cli/command.ts")).vectors,
    helpLine: {
      usage: "vectors",
      says: "test vectors for another implementation: requests with all their valid responses",
      after: "judge",
    },
    systems: "none",
  },
}

export const commands: Commands = new Map(Object.entries(table))
