// The settings of one server as Kafka sees them at startup: those that the files state, and the defaults of its release.

import { compareVersions } from "../../../formats/spec/versions.ts"
import { placeholder } from "../../files/server-files.ts"
import { type ConfiguredProcess, connectionSettings, type InputSetting } from "../../files/setting.ts"
import { loadCatalogue } from "../../kafka-settings/catalogue.ts"
import { rolesOf, settingOf, splitItems } from "../values.ts"

/** A setting with which a server does not start. `name` may be one that no file states. */
export interface Rejection {
  readonly name: string
  readonly expected: string
}

export type StartupRule = (settings: StartupSettings) => Rejection | false | undefined

/** A template, a config provider or wurstmeister's image replaces some values before the server checks them. */
export const isLiteral = ({ value }: InputSetting): boolean => !placeholder.test(value) && !value.includes("_{")

/** The first release that spec/settings describes, 3.5. That table numbers a release as 100 × major + minor. */
const firstCatalogue = 305

export class StartupSettings {
  readonly process: ConfiguredProcess
  readonly isKraft: boolean
  readonly isBroker: boolean
  readonly isController: boolean
  readonly #release: string
  #isGuess = false

  constructor(process: ConfiguredProcess, release: string) {
    this.process = process
    this.isKraft = settingOf(process, "process.roles") !== undefined
    ;({ isBroker: this.isBroker, isController: this.isController } = rolesOf(process))
    this.#release = release
  }

  isBefore(release: string): boolean {
    return compareVersions(this.#release, release) < 0
  }

  /** The release as spec/settings numbers it, unless it is too old for that table. */
  get catalogue(): number | undefined {
    const [major = 0, minor = 0] = this.#release.split(".").map(Number)
    return major * 100 + minor < firstCatalogue ? undefined : major * 100 + minor
  }

  /** What a function finds, unless it has asked for a setting whose value the files do not show. */
  ifKnown<T>(find: (settings: StartupSettings) => T): T | undefined {
    this.#isGuess = false
    const found = find(this)
    return this.#isGuess ? undefined : found
  }

  /** The value that the input gives a setting. If the real value may be another one, it sets `#isGuess` for `ifKnown`. */
  stated(name: string): string | undefined {
    const setting = settingOf(this.process, name)
    const { unknownSettings = connectionSettings } = this.process
    const isGiven = setting !== undefined && setting.suppliedBy === undefined
    if (isGiven ? !isLiteral(setting) : unknownSettings.includes(name)) this.#isGuess = true
    return setting?.value.trim()
  }

  /** The stated value, or else Kafka's default. */
  text(name: string): string | undefined {
    return (
      this.stated(name) ?? loadCatalogue("broker", this.catalogue ?? firstCatalogue).get(name)?.fallback ?? undefined
    )
  }

  /** NaN for a setting that the release does not have. */
  number(name: string): number {
    const isKnown = loadCatalogue("broker", this.catalogue ?? firstCatalogue).has(name)
    return isKnown ? Number(this.text(name)) : Number.NaN
  }

  list(name: string): readonly string[] {
    return splitItems(this.text(name))
  }
}
