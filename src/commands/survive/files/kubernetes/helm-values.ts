import type { Gap } from "../setting.ts"
import { type Note, type Place, placeOf, type Setting } from "../setting.ts"
import { YamlPart } from "../yaml-part.ts"
import type { ChartRelease } from "./bitnami-release.ts"
import { given, settingAt, switchIn } from "./parts.ts"

/** The value at a path with dots. */
export const valueAt = (root: YamlPart | undefined, path: string): YamlPart | undefined => root?.at(...path.split("."))

/** Helm merges mappings, and replaces all other values. */
export function merged(below: YamlPart | undefined, above: YamlPart): YamlPart {
  const isMapping = !above.isNull && above.text === undefined && above.items.length === 0
  if (below === undefined || below.entries.size === 0 || !isMapping) return above
  const entries = new Map(below.entries)
  for (const [key, value] of above.entries) entries.set(key, merged(entries.get(key), value))
  return new YamlPart(below.file, below.line, { entries })
}

/** The values of a chart, and the notes about them. */
export class Values {
  readonly notes: Note[] = []
  readonly root: YamlPart
  readonly release: ChartRelease | undefined

  constructor(root: YamlPart, release?: ChartRelease) {
    this.release = release
    this.root = root
  }

  /** The first of some values that is not empty. */
  at(...paths: readonly string[]): YamlPart | undefined {
    const isFilled = (part: YamlPart | undefined) => part?.text || part?.entries.size || part?.items.length
    return paths.map((path) => given(valueAt(this.root, path))).find(isFilled)
  }

  isOn(path: string): boolean | undefined {
    return switchIn(this.at(path))
  }

  note(at: Place | undefined, says: string, gap?: Gap): void {
    if (at !== undefined) this.notes.push({ ...placeOf(at), says, gap })
  }

  get version(): Setting | undefined {
    const [tag] = settingAt(this.at("image.tag"), "image.tag")
    const { release } = this
    if (tag === undefined && release?.kafka !== undefined)
      return {
        name: "version",
        value: release.kafka,
        ...placeOf(release),
        suppliedBy: `Bitnami's chart ${release.major}`,
      }
    const value = /^\d+\.\d+(\.\d+)*/.exec(tag?.value ?? "")?.[0]
    return tag && value ? { ...tag, value } : undefined
  }
}
