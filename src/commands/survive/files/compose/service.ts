import { parseImage } from "../../../../formats/spec/images.ts"
import { type Contained, type Container, notesOf, processIn } from "../containers/container.ts"
import { wordsIn } from "../containers/shell.ts"
import { mistakeAt } from "../mistake.ts"
import { type Note, type Place, placeOf } from "../setting.ts"
import type { Disk } from "./disk.ts"
import { type Built, builtFor } from "./dockerfile.ts"
import { type Layer, layersAt, valueAt, valueIn, valuesAt } from "./layers.ts"
import { type Declared, fileAt, mountAt, mountsOf } from "./mounts.ts"
import { variablesOf } from "./variables.ts"

/** A service of a project, after its files are merged. */
export interface Service extends Place {
  readonly name: string
  readonly layers: readonly Layer[]
}

/** The server that a service runs, if any. It is ephemeral only with its data in memory: a restart keeps a container's disk. */
export function serverOf(
  { name, file, line, layers }: Service,
  declared: Declared,
  disk: Disk,
): (Contained & { readonly ephemeral?: Place; readonly storage?: string }) | undefined {
  const built = builtFor(layers, disk)
  const { variables, missing } = variablesOf(layers, disk)
  const mounts = new Map(
    [...(built?.copies ?? []), ...mountsOf(layers, declared)].map((mount) => [mount.target, mount]),
  )
  const image = imageOf(layers, built)
  const entrypoint = wordsAt(layers, "entrypoint")
  const found = processIn({
    name,
    file,
    line,
    ...(image && { image }),
    entrypoint: entrypoint ?? built?.entrypoint ?? [],
    // An entry point of the service drops the command of the image.
    command: wordsAt(layers, "command") ?? (entrypoint === undefined ? built?.command : undefined) ?? [],
    variables: [...(built?.variables.values() ?? []), ...variables],
    mounted: [...mounts.keys()],
    fileAt: (path) => fileAt(mounts, path, disk),
  })
  if (found === undefined) return undefined
  const hasMode = found.settings.some(
    ({ name, suppliedBy }) => /^(process\.roles|zookeeper\.connect)$/.test(name) && !suppliedBy,
  )
  const lost = missing.map((path): Note => {
    if (found.kind === "broker" && !hasMode)
      throw mistakeAt(
        path,
        `env_file: expected the settings of ${name} in ${path.value}, found no such file. Put it there, or pass the output of docker compose config`,
      )
    return {
      file: path.file,
      line: path.line,
      gap: "unset" as const,
      says: `the env_file ${path.value} is missing, so its settings are unknown`,
    }
  })
  const memory = found.dataFolders.map((folder) => mountAt(mounts, folder)).find((mount) => mount?.isMemory)
  const [data = ""] = found.dataFolders
  const stored = mountAt(mounts, data)
  // In a swarm, each machine has its own volumes.
  const isLocal = layersAt(layers, "deploy", "placement").length === 0
  return {
    ...found,
    ...(stored?.volume && isLocal && { storage: stored.volume + data.slice(stored.target.length) }),
    notes: notesOf(found.kind, [...found.notes, ...(built?.notes ?? []), ...lost]),
    ...(memory && { ephemeral: placeOf(memory) }),
  }
}

/** With `build`, `image` only names the result. The base says more, unless it is just a system or a Java. */
function imageOf(layers: readonly Layer[], built: Built | undefined): Container["image"] {
  if (built !== undefined && /kafka|zookeeper|confluent|cp-|redpanda|\$/i.test(parseImage(built.from.text).title))
    return built.from
  const named = valueAt(layers, "image")
  return named && { text: named.value, ...placeOf(named) }
}

/** A later command replaces an earlier one, also if both are lists. */
function wordsAt(layers: readonly Layer[], key: string): readonly string[] | undefined {
  const last = layersAt(layers, key).at(-1)
  const single = valueIn(last)
  if (single !== undefined) return wordsIn(single.value)
  return last?.part.items.length ? valuesAt([last]).map(({ value }) => value) : undefined
}
