import { plain } from "../../support/nearest.ts"
import { dotted, type Path } from "../../support/problem.ts"
import { pathsTo, type Shape } from "../../support/shape.ts"
import type { KeyHint } from "../../support/validate.ts"
import type { KnownSetting, System } from "./system.ts"

/** A setting that was found by its name, with the number where it has one. */
export interface FoundSetting {
  readonly setting: KnownSetting
  readonly number: string
}

/** The setting that a name means in a part of the configuration. */
export function settingIn(settings: readonly KnownSetting[], part: Path, name: string): FoundSetting | undefined {
  const here = settings.filter((setting) => isIn(setting, part))
  const number = /\.(\d{1,9})$/.exec(name)?.[1] ?? ""
  const wanted = number === "" ? name : `${name.slice(0, -number.length)}#`
  const setting = here.find((one) => isCalled(one, wanted))
  return setting === undefined ? undefined : { setting, number }
}

/** Whether a name means a setting, whatever its case and punctuation. */
export const isCalled = ({ name }: KnownSetting, written: string): boolean =>
  name.endsWith("*") ? plain(written).startsWith(plain(name.slice(0, -1))) : plain(name) === plain(written)

function isIn(setting: KnownSetting, part: Path): boolean {
  const keys = setting.in.split(".")
  return keys.length === part.length && keys.every((key, index) => key === "*" || key === part[index])
}

/** The path of our setting, for one that was found in a part: a `*` in both is the same topic. Other `*` stay. */
export function targetOf({ is = "", in: where }: KnownSetting, part: Path): Path {
  const topic = where.includes("*") ? part[where.split(".").indexOf("*")] : undefined
  return is.split(".").map((key) => (key === "*" && topic !== undefined ? topic : key))
}

/** The value of our setting; undefined where the real one has a value without a counterpart. */
export function translated({ values }: KnownSetting, value: unknown): unknown {
  if (values === undefined) return value
  if (Array.isArray(value)) return value.flatMap((one) => values[String(one).toLowerCase()] ?? one)
  return values[String(value).toLowerCase()] ?? values["*"]
}

/** Hints for the keys of a configuration. They lead into its optional part only if the key means nothing else. */
export const hintsFor =
  (shape: Shape, { knownSettings: settings = [], optionalPart }: Partial<System> = {}): KeyHint =>
  (path) => {
    const key = String(path.at(-1))
    const here = settingIn(settings, path.slice(0, -1), key)
    if (here !== undefined) return here.setting.says
    const all = pathsTo(shape, key)
    const usual = all.find((one) => !one.slice(0, -1).includes(optionalPart?.key ?? ""))
    const ours = usual ?? all[0]
    if (usual !== undefined && !usual.includes("*")) return `did you mean ${dotted(usual)}?`
    const elsewhere = settings.find((one) => isCalled(one, key))
    if (elsewhere !== undefined) return elsewhere.is === undefined ? elsewhere.says : `write it under ${elsewhere.in}`
    return ours === undefined ? undefined : `did you mean ${dotted(ours).replace("*", "NAME")}?`
  }
