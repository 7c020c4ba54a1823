import { parse, parseNames } from "../input/arguments.ts"

/** The options that only `--adapter` has. */
export const adapterFlags = {
  adapter: { type: "boolean" },
  nodes: { type: "string", multiple: true },
  "min-isr": { type: "string" },
  kafka: { type: "string" },
  depth: { type: "string" },
  "shrink-runs": { type: "string" },
  "skip-rule": { type: "string", multiple: true },
  workers: { type: "string" },
  shard: { type: "string" },
  svg: { type: "boolean" },
  mermaid: { type: "boolean" },
} as const

export const parseTestArguments = (args: readonly string[]) =>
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
    ...adapterFlags,
  })

export type TestArguments = ReturnType<typeof parseTestArguments>["values"]

export const parseFeatures = ({ feature }: TestArguments): readonly string[] | undefined => parseNames(feature)
