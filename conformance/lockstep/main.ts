import { QuorateError } from "../../src/support/errors.ts"
import { checkRelease } from "../../tools/real-servers/releases.ts"
import { runCommand } from "../run-command.ts"
import { recordSeeds, useFiles } from "./commands.ts"
import { kafkaWith } from "./kafka/subject.ts"
import { type LockstepCommandOptions, parseOptions } from "./options.ts"
import { ensembleRelease, isEnsembleRecording } from "./zookeeper/recording.ts"
import { zooKeeperAlone } from "./zookeeper/subject.ts"

function recordRelease(options: LockstepCommandOptions): Promise<number> {
  const {
    targets: [release],
    mode,
    servers,
    cuts,
  } = options
  const network = cuts === undefined ? {} : ({ hasRelays: true } as const)
  if (release !== ensembleRelease) {
    checkRelease(release, mode)
    const shapeOf = (seed: number) => ({
      release,
      mode,
      brokers: cuts ? 3 : 4,
      quorum: servers ?? (seed % 2 === 0 ? 1 : 3),
      ...network,
    })
    return recordSeeds(kafkaWith(options.session), shapeOf, options, console.log)
  }
  if (servers === 1) throw new QuorateError("USAGE", "--servers: an ensemble has at least 2")
  const shapeOf = (seed: number) => ({ release, servers: servers ?? (seed % 2 === 0 ? 3 : 5), ...network }) as const
  return recordSeeds(zooKeeperAlone, shapeOf, options, console.log)
}

/** Returns the first exit code that is not 0. */
async function useAllFiles(options: LockstepCommandOptions): Promise<number> {
  const ofZooKeeper = options.targets.filter(isEnsembleRecording)
  const ofKafka = options.targets.filter((file) => !ofZooKeeper.includes(file))
  const first = await useFiles(kafkaWith(options.session), ofKafka, options, console.log)
  const second = await useFiles(zooKeeperAlone, ofZooKeeper, options, console.log)
  return first || second
}

/** `npm run lockstep`. */
await runCommand(async () => {
  const options = parseOptions(process.argv.slice(2))
  process.exitCode = await (options.command === "record" ? recordRelease(options) : useAllFiles(options))
})
