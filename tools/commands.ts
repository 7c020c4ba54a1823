// The commands of `quorate`: those of the core, and the tools. The main thread reads this table too, so it imports their code on demand.
import { type Command, type Commands, coreTable } from "../src/cli/commands.ts"

const table: Readonly<Record<string, Command>> = {
  ...coreTable,
  replay: { ...coreTable.replay, load: async () => (await import("./real/cli/command.ts")).replay },
  test: { ...coreTable.test, load: async () => (await import("./test/cli/command.ts")).test },
  explain: { ...coreTable.explain, load: async () => (await import("./test/cli/explain.ts")).explain },
  serve: {
    load: async () => (await import("./serve/cli/command.ts")).serve,
    systems: "none",
    compiler: "unchanged",
    input: "console",
    followsLauncher: true,
    endsThread: true,
    pointsToHelp: true,
  },
  chaos: {
    load: async () => (await import("./chaos/cli/command.ts")).chaos,
    systems: "none",
    onStop: "clean up",
    followsLauncher: true,
    pointsToHelp: true,
  },
  survive: {
    load: async () => (await import("./survive/cli/command.ts")).survive,
    systems: "none",
    pointsToHelp: true,
    compiler: "late",
  },
  vectors: { load: async () => (await import("./vectors/cli/command.ts")).vectors, systems: "none" },
}

export const commands: Commands = new Map(Object.entries(table))
