import { printable } from "../../../strict/core/text.ts"
import { errorName } from "../../../wire/kafka/errors.ts"
import type { KafkaResponses } from "../../../wire/kafka/messages.ts"
import { BlockedError } from "../../server.ts"

type Entry = readonly [name: string, value: string]

/**
 * The settings and quotas of the brokers, or the settings of a topic. A server that does not list a setting is held to
 * Kafka's default. One that refuses to show them to this user may have any value.
 */
export class DescribedConfigs {
  /** The right that would show them, if the user lacks it. */
  readonly missingPermission: string | undefined
  readonly #entries: readonly Entry[]
  readonly #names: readonly string[] | undefined

  /** With `names`, only those settings can be blamed while they are hidden. */
  constructor(entries: readonly Entry[] = [], missingPermission?: string, names?: readonly string[]) {
    this.#names = names
    this.#entries = entries
    this.missingPermission = missingPermission
  }

  /** Reads DescribeConfigs results. `right` names the permission to report if they are denied, and `more` adds quotas. */
  static from(
    results: KafkaResponses["DescribeConfigs"]["results"],
    right: string,
    more: readonly Entry[] = [],
  ): DescribedConfigs {
    const entries = results
      .flatMap(({ configs }) => configs)
      .flatMap(({ name, value }) => (value === null ? [] : [[name, value] as const]))
    const isDenied = results.some(({ errorCode }) => errorName(errorCode).endsWith("AUTHORIZATION_FAILED"))
    return new DescribedConfigs([...entries, ...more], isDenied ? right : undefined)
  }

  get areHidden(): boolean {
    return this.missingPermission !== undefined
  }

  /** These settings, and no others. */
  only(names: readonly string[]): DescribedConfigs {
    return new DescribedConfigs(
      this.#entries.filter(([name]) => names.includes(name)),
      this.missingPermission,
      names,
    )
  }

  /** One for each broker that has the setting. */
  numbers(name: string): readonly number[] {
    return this.#values(name)
      .map(Number)
      .filter((value) => value >= 0)
  }

  least(...names: readonly string[]): number {
    return Math.min(...names.flatMap((name) => this.numbers(name)))
  }

  /** "delete.topic.enable=false", if a value that the server shows passes the test. */
  shown(name: string, test: (value: string) => boolean): string | undefined {
    const value = this.#values(name).find(test)
    return value === undefined ? undefined : printable(`${name}=${value}`)
  }

  /**
   * An error that blames a setting, if the setting passes the test or is hidden. `effect` completes a sentence that
   * begins with the setting.
   */
  blame(name: string, test: (value: string) => boolean, effect: string): BlockedError | undefined {
    const shown = this.shown(name, test)
    if (shown !== undefined) return new BlockedError(`${shown} ${effect}`)
    if (!this.areHidden || this.#names?.includes(name) === false) return undefined
    return new BlockedError(`perhaps ${name} ${effect}. To read it, the user needs ${this.missingPermission}`, {
      isGuess: true,
    })
  }

  #values(wanted: string): readonly string[] {
    return this.#entries.filter(([name]) => name === wanted).map(([, value]) => value)
  }
}

/** A negative value means no limit. */
export const below =
  (limit: number) =>
  (value: string): boolean =>
    Number(value) >= 0 && Number(value) < limit

export const above =
  (limit: number) =>
  (value: string): boolean =>
    Number(value) > limit
