import { namesIn, parse } from "../input/arguments.ts"

export const testArguments = (args: readonly string[]) =>
  parse("test", args, {
    feature: { type: "string", multiple: true },
    runs: { type: "string" },
    budget: { type: "string" },
    seed: { type: "string" },
    parallel: { type: "string" },
    timeout: { type: "string" },
    "command-config": { type: "string" },
    "allow-advertised": { type: "boolean" },
    "allow-shared": { type: "boolean" },
    fault: { type: "string" },
    faults: { type: "string" },
    record: { type: "string" },
    known: { type: "string", multiple: true },
    replay: { type: "string" },
    save: { type: "string" },
    junit: { type: "string" },
    html: { type: "string" },
    rules: { type: "boolean" },
  })

export type Values = ReturnType<typeof testArguments>["values"]

export const featuresIn = ({ feature }: Values): readonly string[] | undefined => namesIn(feature)
