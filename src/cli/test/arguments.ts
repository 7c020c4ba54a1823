import { parse } from "../input/arguments.ts"

export const testArguments = (args: readonly string[]) =>
  parse("test", args, {
    feature: { type: "string", multiple: true },
    runs: { type: "string" },
    budget: { type: "string" },
    seed: { type: "string" },
    parallel: { type: "string" },
    timeout: { type: "string" },
    "allow-advertised": { type: "boolean" },
    "allow-shared": { type: "boolean" },
  })

export type Values = ReturnType<typeof testArguments>["values"]
