import { hashQuestion, type ShardJson } from "../../commands/check/shard-json.ts"
import { extendSystems } from "../../formats/spec/extension.ts"
import { buildScenario } from "../../formats/spec/scenario.ts"
import type { SystemExtension } from "../../formats/spec/system.ts"
import { formatCommandLine } from "../../support/command-line.ts"
import { QuorateError } from "../../support/errors.ts"
import { version } from "../../support/version.ts"
import { parseText } from "../../support/yaml/document.ts"
import { reportChecks } from "../check/command.ts"
import { checkWithProgress } from "../check/progress.ts"
import { type CheckRequest, mergeOptions, parseCheckRequest } from "../check/run-options.ts"
import type { CommandContext } from "../context.ts"
import type { ExitCode } from "../exit.ts"
import { parse } from "../input/arguments.ts"
import { parseSetOptions } from "../input/set-options.ts"
import { withModule } from "../module/module.ts"
import { mergeHelp } from "./help.ts"
import { readAllShards, readShard, type ShardFile } from "./shard-set.ts"

/**
 * `quorate merge REPORT…`: builds the check that the shards ran, and reports it as `check` would. It does not repeat
 * their runs, but adds up their tallies, which are the counts and findings in each shard's JSON.
 */
export function merge(args: readonly string[], context: CommandContext): ExitCode {
  const { positionals: files } = parse("merge", args, mergeOptions)
  const own = parseCheckRequest(args)
  if (own === "help") return context.help(mergeHelp)
  return withModule(own.module, context, (extension) => mergeShards(files, own, extension, context))
}

function mergeShards(
  files: readonly string[],
  own: CheckRequest,
  extension: SystemExtension,
  context: CommandContext,
): number {
  const { io, root } = context
  const systems = extendSystems(context.systems, extension)
  const shards = readAllShards(files, version(root))
  const [first] = shards
  if (first === undefined) throw new QuorateError("USAGE", "merge: expected the reports of all shards, found none")
  if (first.build === undefined)
    io.err("note: these shards have no build id, so merge cannot tell whether the same code ran all of them")
  const { source } = first
  // `question` is a hash of all that decides the verdict, and `module` the hash of the file of `--module`.
  const { question, module, property, goal, deadlock, strict = false, endless: isEndless, ...settings } = first.check
  if (module !== extension.source?.digest) {
    const advice =
      source.module === undefined
        ? "it ran without a module. Leave out --module"
        : `it ran with ${formatCommandLine("--module", source.module)}. Pass the same module, unchanged`
    throw new QuorateError("USAGE", `${first.file}: ${advice}`)
  }
  const request: CheckRequest = {
    ...own,
    reports: files,
    scenarios: [source.file],
    overrides: parseSetOptions(source.set),
    run: source.run,
    properties: property ?? undefined,
    goal: goal ?? undefined,
    deadlock,
    strict,
    isEndless,
    runWeakScripts: context.incidents?.runWeakScripts,
  }
  const scenario = buildScenario(parseText(source.text, source.file), systems, request.overrides, root)
  if (hashQuestion(scenario, request) !== question)
    throw new QuorateError(
      "FILE",
      `${first.file}: its scenario builds a different model here. Merge with the build of Quorate that ran the shards`,
    )
  // The first shard that ended early decides whether the merged check was cut short by `--budget`, or ended at a
  // violation (`isBroken`).
  const firstEarlyEnd = shards.find(({ isBroken, stopped }) => isBroken || stopped !== null)
  const merged = {
    settings,
    shards: readAgain(shards),
    isTimeOver: firstEarlyEnd?.isBroken === false,
    rulesThatDiffered: shards.flatMap((shard) => shard.rulesThatDiffered ?? []),
    contradicted: shards.flatMap((shard) => shard.contradicted ?? []),
  }
  return reportChecks([() => checkWithProgress(io, scenario, request, merged)], request, context)
}

/**
 * Reads the shards a second time, now with their tallies and one at a time, because all tallies together may not fit
 * into memory.
 */
function* readAgain(shards: readonly ShardFile[]): Iterable<ShardJson> {
  for (const { file, version, checksum } of shards) {
    const shard = readShard(file, version)
    if (shard.checksum !== checksum) throw new QuorateError("FILE", `${file}: it changed during the merge. Merge again`)
    yield shard
  }
}
