import { basename, dirname, relative, sep } from "node:path"
import { QuorateError } from "../../../support/errors.ts"
import { joinTruncated } from "../../../support/nearest.ts"
import { composeProject, isCompose } from "./compose/project.ts"
import { identityOf, statOf } from "./folder.ts"
import { refuseTemplate } from "./foreign.ts"
import { chartReleaseFor } from "./kubernetes/bitnami-release.ts"
import { bitnamiValues, isBitnamiValues } from "./kubernetes/bitnami-values.ts"
import { isResource, kubernetesResources } from "./kubernetes/resources.ts"
import { isZooKeeperValues, zooKeeperValues } from "./kubernetes/zookeeper-values.ts"
import { mistakeAt } from "./mistake.ts"
import type { Described, Note, Place } from "./setting.ts"
import type { Source } from "./sources.ts"
import { eachYamlDocument, type YamlPart } from "./yaml-part.ts"

/** What became of the inputs so far. */
export interface Outcome {
  readonly described: Described[]
  /** The identities of the files from which something was taken. */
  readonly used: Set<string>
  /** Why the file of an identity was not used, if that is known better than its kind shows. */
  readonly mistakes: Map<string, Error>
}

type Document = Source & { readonly root: YamlPart }

/** In the order in which Compose looks for them (compose-go, `cli/options.go`). */
const composeNames = ["compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"]

/** Reads the inputs that are YAML or JSON. Each document is parsed once. True if a Compose project was among them. */
export function readYaml(sources: readonly Source[], profiles: readonly string[], outcome: Outcome): boolean {
  const compose: Document[] = []
  const values: Document[] = []
  const others: Place[] = []
  function* resources(): Generator<Document> {
    for (const source of sources)
      for (const root of documentsOf(source, outcome)) {
        const document = { ...source, root }
        if (isResource(root)) yield document
        else if (isCompose(root)) compose.push(document)
        // A named file of values may only change a few values of another.
        else if (isBitnamiValues(root) || isZooKeeperValues(root) || (values.length > 0 && isMoreValues(source)))
          values.push(document)
        else if (!root.isNull) others.push({ file: source.file, line: root.line })
      }
  }
  const { used, ...described } = kubernetesResources(resources())
  const usedFiles = new Set(used)
  for (const { file, identity } of sources) if (usedFiles.has(file)) outcome.used.add(identity)
  const unused = described.unused?.filter(({ file }) => usedFiles.has(file)) ?? []
  if (used.length > 0)
    outcome.described.push({
      ...described,
      unused,
      notes: [...(described.notes ?? []), ...sources.flatMap(notePatches)],
    })
  for (const group of groupsOf(values, ["values.yaml", "values.yml"], "Helm values files"))
    readValues(group, sources, outcome)
  const projects = groupsOf(compose, composeNames, "Compose files").filter((group) =>
    readProject(group, profiles, outcome),
  )
  for (const { file, identity } of [...compose, ...values]) if (outcome.used.has(identity)) usedFiles.add(file)
  const left = others.filter(({ file }) => usedFiles.has(file))
  if (left.length > 0)
    outcome.described.push({
      unused: left.map(({ file, line }) => ({ kind: "document", name: `${file}:${line}`, file, line })),
    })
  return projects.length > 0
}

const isMoreValues = ({ file, foundIn }: Source): boolean => foundIn === undefined && /values/.test(basename(file))

/** A broken file is left to the end, because it may turn out not to be an input. It fails at once if it is meant for Kafka. */
function* documentsOf(source: Source, { mistakes }: Outcome): Generator<YamlPart> {
  const { text = "", file } = source
  let isTemplate = true
  try {
    refuseTemplate(text, file)
    isTemplate = false
    yield* eachYamlDocument(text, file)
  } catch (error) {
    if (!(error instanceof QuorateError)) throw error
    if (!isTemplate && /^[ {]*"?(?:services|apiVersion)"?:/m.test(text) && /kafka|zookeeper/i.test(text)) throw error
    if (isTemplate || /\.(ya?ml|json)$/.test(file) || /^(?:services|apiVersion):/m.test(text))
      mistakes.set(source.identity, error)
  }
}

/** The named files belong together. Without any, each folder gives one file, since the others are usually variants of it. */
function groupsOf(
  documents: readonly Document[],
  defaults: readonly string[],
  title: string,
): readonly (readonly Document[])[] {
  const named = documents.filter(({ foundIn }) => foundIn === undefined)
  if (named.length > 0) return [named]
  return [...new Set(documents.map(({ foundIn }) => foundIn))].map((folder) => {
    const found = documents.filter(({ foundIn }) => foundIn === folder)
    const files = [...new Set(found.map(({ file }) => file))]
    const ofKafka = [...new Set(found.filter(({ text = "" }) => /kafka|zookeeper/i.test(text)).map(({ file }) => file))]
    const chosen = usualAmong(files, defaults) ?? usualAmong(ofKafka, defaults)
    if (chosen !== undefined) return found.filter(({ file }) => file === chosen)
    throw new QuorateError(
      "BAD_SPEC",
      `${folder}: expected ${defaults[0]}, found ${files.length} ${title}: ${joinTruncated(
        files.map((file) => relative(folder ?? "", file)),
        5,
      )}. Name the ones to use`,
    )
  })
}

/** The only file, or the one with a default name. None in another folder may be as near to the top. */
function usualAmong(files: readonly string[], defaults: readonly string[]): string | undefined {
  const depthOf = (file: string): number => file.split(sep).length
  const top = Math.min(...files.map(depthOf))
  const usual = defaults.flatMap((name) => files.filter((file) => basename(file) === name && depthOf(file) === top))
  if (files.length === 1) return files[0]
  return new Set(usual.map((file) => dirname(file))).size === 1 ? usual[0] : undefined
}

function take(group: readonly Document[], described: Described, outcome: Outcome): void {
  outcome.described.push(described)
  for (const { identity } of group) outcome.used.add(identity)
}

function readValues(all: readonly Document[], sources: readonly Source[], outcome: Outcome): void {
  // A file that fits no chart changes the values before it.
  const chartAt = (index: number): Document | undefined =>
    all.slice(0, index + 1).findLast(({ root }) => isBitnamiValues(root) || isZooKeeperValues(root))
  const ensemble = all.filter((one, index) => isZooKeeperValues((chartAt(index) ?? one).root))
  if (ensemble.length > 0) take(ensemble, zooKeeperValues(ensemble.map(({ root }) => root)), outcome)
  const group = all.filter((one) => !ensemble.includes(one))
  if (group.length === 0) return
  const release = chartReleaseFor(group, sources, group[0]?.root.at("kafka") !== undefined)
  take(group, bitnamiValues(group, release), outcome)
  if (release !== undefined) markUsed(release.file, outcome)
}

function markUsed(path: string, { used }: Outcome): void {
  const stat = statOf(path)
  if (stat !== undefined) used.add(identityOf(path, stat))
}

function readProject(group: readonly Document[], profiles: readonly string[], outcome: Outcome): boolean {
  const { read, ...described } = composeProject(group, profiles)
  const [first] = group
  if (first !== undefined && !described.processes?.length && !described.topics?.length) {
    const why = described.notes?.map(({ says }) => says).join(". ") || "Pass the Compose file that has the brokers"
    const says = `expected a Kafka broker, a ZooKeeper server or a topic, found none among the services that start. ${why}`
    for (const { identity, file } of group) outcome.mistakes.set(identity, mistakeAt({ file, line: 1 }, says))
    return false
  }
  take(group, described, outcome)
  for (const path of read) markUsed(path, outcome)
  return true
}

function notePatches({ file, text = "" }: Source): readonly Note[] {
  if (
    !/^kustomization\.ya?ml$/.test(basename(file)) ||
    !/^(?:patches\w*|replicas|replacements|components|images|\w+Generator):/m.test(text)
  )
    return []
  return [
    {
      file,
      line: 1,
      gap: "anything",
      says: "the changes that Kustomize makes are not applied. Pass the output of kubectl kustomize instead",
    },
  ]
}
