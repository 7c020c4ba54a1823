import { basename, join } from "node:path"
import { detectCompatibleProduct } from "../../../../formats/spec/images.ts"
import { cached } from "../../../../support/collections.ts"
import { QuorateError } from "../../../../support/errors.ts"
import { mistakeAt } from "../mistake.ts"
import { type Configured, type ConfiguredTopic, type Described, type Note, placeOf, type Unused } from "../setting.ts"
import { type YamlPart, yamlDocuments } from "../yaml-part.ts"
import { Disk } from "./disk.ts"
import { hostsOf } from "./hosts.ts"
import { type Layer, type Value, valueAt, valuesAt } from "./layers.ts"
import { hasImage, isFormat1, Model, scopeOf } from "./model.ts"
import { declaredIn } from "./mounts.ts"
import { networkOf } from "./network.ts"
import { type Service, serverOf } from "./service.ts"

/** A document of a Compose file. `folder` is where the files that it names are looked for. */
interface ComposeFile {
  readonly root: YamlPart
  readonly file: string
  readonly folder: string
}

/** Whether a document is a Compose file, or a part of one that only makes sense with others. */
export function isCompose(root: YamlPart): boolean {
  const services = [...(root.at("services")?.entries.values() ?? [])]
  if (services.some(hasImage) || isFormat1(root)) return true
  const keys = [...root.entries.keys()].filter((key) => !/^(version|name|x-.*)$/.test(key))
  const fits = (key: string): boolean =>
    key === "include" ||
    (/^(services|networks|volumes|configs|secrets|models)$/.test(key) &&
      root.at(key)?.items.length === 0 &&
      root.at(key)?.text === undefined)
  return keys.length > 0 && keys.every(fits)
}

/**
 * The brokers and ZooKeeper servers that `docker compose -f a -f b --profile p up` starts. Paths and `.env` are relative to the
 * first file. `read` has the other files that were opened.
 */
export function composeProject(
  files: readonly ComposeFile[],
  profiles: readonly string[],
): Described & { readonly read: readonly string[] } {
  const [first] = files
  if (first === undefined) return { read: [] }
  const { folder } = first
  const disk = new Disk()
  const scope = scopeOf(folder, [join(folder, ".env")], disk)
  const notes: Note[] = []
  if (files.length === 1 && /[:;]/.test(scope("COMPOSE_FILE")?.value ?? ""))
    notes.push({
      file: join(folder, ".env"),
      line: 1,
      gap: "anything",
      says: "COMPOSE_FILE names several files. Pass them all, in that order",
    })
  const all = files.length === 1 ? [first, ...overrideOf(first, disk, notes)] : files
  const model = new Model(
    all.map(({ root, file }) => ({ part: root, file, folder, scope })),
    disk,
  )
  const active = new Set(
    profiles.length > 0
      ? profiles
      : scope("COMPOSE_PROFILES")
          ?.value.split(",")
          .map((one) => one.trim()),
  )
  const { services } = model
  const declared = declaredIn(model.roots)
  const hosts = hostsOf(services)
  const processes: Configured[] = []
  const topics: ConfiguredTopic[] = []
  const unused: Unused[] = []
  const resting: Service[] = []
  const owners = new Map<string, string>()
  const offered = new Set(["*"])
  for (const [name, layers] of services) {
    const service = serviceOf(name, layers)
    const { file, line } = service
    const own = profilesOf(layers)
    for (const profile of own) offered.add(profile)
    const isActive = own.length === 0 || active.has("*") || own.some((profile) => active.has(profile))
    const starts = isActive && copiesOf(layers)?.value !== "0"
    const server = starts ? serverOf(service, declared, disk) : undefined
    if (!starts && mayBeServer(() => serverOf(service, declared, disk))) resting.push(service)
    if (server === undefined) {
      unused.push({ kind: "service", name, file, line })
      const product = starts ? detectCompatibleProduct(valueAt(layers, "image")?.value ?? "") : undefined
      if (product !== undefined)
        notes.push({ file, line, says: `${product} is not Kafka and replicates differently, so it is ignored` })
      continue
    }
    const { kind, settings, version, ephemeral, storage } = server
    const owner = kind === "zookeeper" && storage ? cached(owners, storage, () => name) : name
    if (owner !== name)
      notes.push({
        file,
        line,
        gap: "voters",
        says: `${name} shares its data and its myid file with ${owner}, in ${storage}. Give each server its own volume`,
      })
    const count = countOf(layers, notes)
    processes.push({
      kind,
      name,
      file,
      line,
      ...count,
      settings,
      hosts: hosts(name),
      network: networkOf(name, hosts(name), services),
      ...(version && { version }),
      ...(ephemeral && { ephemeral }),
    })
    for (const note of server.notes) notes.push(note)
    for (const topic of server.topics) topics.push(topic)
  }
  for (const name of profiles) if (!offered.has(name)) unused.push({ kind: "profile", name, file: first.file, line: 1 })
  const stopped = resting.flatMap(({ name }) => hosts(name))
  return { processes, topics, stopped, notes: [...notes, ...noteResting(resting)], unused, read: disk.read }
}

/** A service stands where it is first defined, which is not in a service that it extends. */
function serviceOf(name: string, layers: readonly Layer[]): Service {
  const own = layers.find((_, index) => layers[index + 1]?.part.at("extends") === undefined)
  return { name, layers, file: own?.file ?? "", line: own?.part.line ?? 1 }
}

/** The file that Compose adds if it gets no `-f` (compose-go, `cli/options.go`). */
function overrideOf({ file, folder }: ComposeFile, disk: Disk, notes: Note[]): readonly ComposeFile[] {
  if (!/^(docker-)?compose\.ya?ml$/.test(basename(file))) return []
  for (const name of [
    "compose.override.yml",
    "compose.override.yaml",
    "docker-compose.override.yml",
    "docker-compose.override.yaml",
  ]) {
    const path = join(folder, name)
    const text = disk.text(path)
    if (text === undefined) continue
    notes.push({ file: path, line: 1, says: `${name} is applied too, as docker compose up does` })
    return yamlDocuments(text, path).map((root) => ({ root, file: path, folder }))
  }
  return []
}

const profilesOf = (layers: readonly Layer[]): readonly string[] => [
  ...new Set(valuesAt(layers, "profiles").map(({ value }) => value)),
]

const copiesOf = (layers: readonly Layer[]): Value | undefined =>
  valueAt(layers, "deploy", "replicas") ?? valueAt(layers, "scale")

/** With the mode `global`, a swarm runs one container on each of its machines. */
function countOf(layers: readonly Layer[], notes: Note[]): Pick<Configured, "count" | "isAlone"> {
  const mode = valueAt(layers, "deploy", "mode")
  if (mode?.value === "global") {
    const says =
      "deploy.mode global starts a container on each machine, and the file does not say how many there are. Write deploy.replicas to set the number"
    notes.push({ ...placeOf(mode), says, gap: "unseen" })
    return { count: 1, isAlone: true }
  }
  const copies = copiesOf(layers)
  if (copies === undefined) return { count: 1 }
  if (/^[1-9]\d{0,3}$/.test(copies.value)) return { count: Number(copies.value) }
  const advice = copies.isUnknown ? ". Give that variable a value in .env" : ""
  throw mistakeAt(copies, `expected a number of containers from 0 to 9999, found ${copies.value}${advice}`)
}

/** Only servers are rejected, and the mistakes of a service that does not start do not matter. */
function mayBeServer(read: () => unknown): boolean {
  try {
    return read() !== undefined
  } catch (error) {
    if (error instanceof QuorateError) return true
    throw error
  }
}

function noteResting(resting: readonly Service[]): readonly Note[] {
  const [first] = resting
  if (first === undefined) return []
  const isScaledDown = ({ layers }: Service): boolean => copiesOf(layers)?.value === "0"
  const whyOf = (service: Service): string =>
    isScaledDown(service) ? "0 replicas" : `profile ${profilesOf(service.layers).join(" or ")}`
  const names = resting.map((service) => `${service.name} (${whyOf(service)})`).join(", ")
  const advice = resting.every(isScaledDown) ? "" : ". Enable a profile with --compose-profile NAME"
  return [{ ...placeOf(first), says: `docker compose up does not start ${names}${advice}` }]
}
