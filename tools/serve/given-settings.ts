// Collects the settings that a user passes to a served cluster, and sorts them into broker settings, rules of the
// model, and container variables without effect.

import { isHarmless } from "../../src/model/broker/known-settings/table.ts"
import { propertyName } from "../../src/support/java-properties.ts"
import { parseSettings } from "./pasted-settings.ts"
import { isBrokerSetting } from "./settings/initial.ts"
import type { ClusterOptions } from "./types.ts"

/** An entry of the options `settings` and `set`. */
export interface GivenBrokerSetting {
  readonly written: string
  /** The name in Kafka's spelling. */
  readonly name: string
  readonly value: string
  /**
   * A `variable` is meant for a container's scripts, such as `KAFKA_HEAP_OPTS`. A typo counts as a `rule`, and is
   * rejected there.
   */
  readonly kind: "setting" | "variable" | "rule"
}

/** Later entries take precedence. */
export function collectSettings({ settings = "", set = {} }: ClusterOptions): readonly GivenBrokerSetting[] {
  return [...Object.entries(parseSettings(settings, "settings")), ...Object.entries(set)].map(
    ([written, given]): GivenBrokerSetting => {
      const value = `${given}`
      // Environment variables have upper-case names, apart from those such as `http_proxy`. Any other name is a setting
      // or a rule.
      if (!/^[A-Z_][A-Z\d]*(_|$)|^[a-z]+_proxy$/.test(written))
        return { written, name: written, value, kind: isBrokerSetting(written) ? "setting" : "rule" }
      const name = propertyName(/^KAFKA_(?:CFG_)?(.*)/.exec(written)?.[1] ?? "")
      return { written, name, value, kind: value !== "" && isBrokerSetting(name) ? "setting" : "variable" }
    },
  )
}

export const listWrittenNames = (given: readonly GivenBrokerSetting[]): readonly string[] => [
  ...new Set(given.map(({ written }) => written)),
]

/**
 * One note for all settings without effect. It warns of those that can matter in a real cluster, which are not
 * `isHarmless`. The note shows no values, because they can be passwords.
 */
export function describeIgnored(ignored: readonly GivenBrokerSetting[]): string {
  const names = listWrittenNames(ignored)
  const mattering = listWrittenNames(ignored.filter(({ kind, name }) => kind === "setting" && !isHarmless(name)))
  const warning =
    mattering.length === 0 ? "" : ` A real cluster can behave differently because of ${mattering.join(", ")}.`
  const isAboutAccess = names.some((name) => /listeners|advertised|ssl|sasl/i.test(name))
  const advice = isAboutAccess ? " Listeners, TLS and SASL have their own options: see quorate help serve." : ""
  return `These settings have no effect: ${names.join(", ")}.${warning}${advice}`
}
