import { OptionError } from "../../../src/support/option-error.ts"
import { type ServedCluster, startCluster, startEnsemble } from "../../serve/index.ts"
import type { ReportOf } from "../core/finished-run.ts"
import { testApplication, testLocks } from "../library.ts"
import { createLockSetup, lockOptionsSchema } from "../locks/setup.ts"
import { optionsSchema } from "../setup/schema.ts"
import { createSetup } from "../setup/setup.ts"
import type { UncheckedChaosOptions } from "./saved.ts"

/** What differs between a check on Kafka and one on ZooKeeper. Both validate the options that they get. */
interface TargetSystem {
  readonly options: object
  /** What to say of an option of the other system. */
  readonly refusal: string
  validate(command: readonly string[], options: object): unknown
  test(command: readonly string[], options: object): Promise<ReportOf>
  serve(
    options: UncheckedChaosOptions,
    log: (line: string) => void,
  ): Promise<Pick<ServedCluster, "ignoredSettings" | "stop">>
}

const onKafka: TargetSystem = {
  options: optionsSchema.shape,
  refusal: "only for locks and elections. Add --zookeeper 3",
  validate: createSetup,
  test: testApplication,
  serve: ({ brokers, kafka, set }, log) => startCluster({ brokers, kafka, set, log }),
}

const onZooKeeper: TargetSystem = {
  options: lockOptionsSchema.shape,
  refusal: "only for Kafka, so it cannot be combined with --zookeeper",
  validate: createLockSetup,
  test: testLocks,
  serve: ({ zookeeper: servers, set }, log) => startEnsemble({ servers, set, log }),
}

/** Throws if the options mix both systems. */
export function chooseSystem(options: UncheckedChaosOptions): TargetSystem {
  const system = options.zookeeper ? onZooKeeper : onKafka
  const foreign = Object.keys(options).find((name) => !(name in system.options))
  if (foreign) throw new OptionError(foreign, system.refusal)
  return system
}
