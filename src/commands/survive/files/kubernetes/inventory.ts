import { cached } from "../../../../support/collections.ts"
import { mistakeAt } from "../mistake.ts"
import type { Gap } from "../setting.ts"
import { type Configured, type Note, type Place, placeOf } from "../setting.ts"
import type { YamlPart } from "../yaml-part.ts"

/** The name of a resource. Files often leave the namespace to kubectl. */
export interface Named {
  readonly name: string
  readonly namespace: string | undefined
}

/** A resource of Kubernetes. */
export interface Resource extends Named, Place {
  /** Its kind, and the group of its API unless that is part of Kubernetes: `Pod`, `Kafka.kafka.strimzi.io`. */
  readonly type: string
  readonly root: YamlPart
}

/** Whether two resources may be in the same namespace. */
export const isNear = (one: Named, other: Named): boolean =>
  one.namespace === undefined || other.namespace === undefined || one.namespace === other.namespace

/** The value of a resource's label. */
export const labelOf = ({ root }: Resource, name: string): string | undefined =>
  root.at("metadata", "labels", name)?.text

/** An annotation of a resource. */
export const annotationOf = ({ root }: Resource, name: string): YamlPart | undefined =>
  root.at("metadata", "annotations", name)

/** A resource as kubectl names it. */
export const titleOf = ({ type, name }: Pick<Resource, "type" | "name">): string => `${type.split(".")[0]}/${name}`

/** The one of some resources with the same name that a reference means. Fails with BAD_SPEC if several fit. */
export function meant(candidates: readonly Resource[], reference: Named & Place): Resource | undefined {
  const near = candidates.filter((one) => isNear(one, reference))
  const exact = near.filter(({ namespace }) => namespace === reference.namespace)
  const [first, second] = exact.length > 0 ? exact : near
  if (first === undefined || second === undefined) return first
  const places = `${first.file}:${first.line} and ${second.file}:${second.line}`
  if (first.namespace !== second.namespace)
    throw mistakeAt(
      reference,
      `expected a namespace that shows which ${titleOf(first)} is meant, found none. See ${places}`,
    )
  throw mistakeAt(
    second,
    `expected ${titleOf(first)} once, found it at ${places}. Pass one of them, or the output of kustomize build if one is a patch`,
  )
}

/** The resources of all files, and what the readers have made of them. */
export class Inventory {
  readonly all: Resource[] = []
  /** The resources that went into the result. */
  readonly taken = new Set<Resource>()
  readonly processes: { readonly process: Configured; readonly namespace: string | undefined }[] = []
  readonly notes: Note[] = []
  /** The name in the result of each resource that stands for a cluster. */
  readonly clusters = new Map<Resource, string>()
  readonly #lists = new Map<string, Resource[]>()

  add(resource: Resource): void {
    this.all.push(resource)
    for (const key of [resource.type, `${resource.type}/${resource.name}`])
      cached(this.#lists, key, () => []).push(resource)
  }

  /** The resources of a type, or only those with a name. */
  of(type: string, name?: string): readonly Resource[] {
    return this.#lists.get(name === undefined ? type : `${type}/${name}`) ?? []
  }

  /** The resource that another one refers to. It counts as used. */
  take(type: string, name: string | undefined, from: Named & Place): Resource | undefined {
    const found = name === undefined ? undefined : meant(this.of(type, name), from)
    if (found !== undefined) this.taken.add(found)
    return found
  }

  /** Names the cluster of a resource. The namespace is part of the name only where it makes a difference. */
  clusterOf(resource: Resource): string {
    const { type, name, namespace } = resource
    this.take(type, name, resource)
    const cluster = this.of(type, name).length > 1 && namespace !== undefined ? `${namespace}/${name}` : name
    this.clusters.set(resource, cluster)
    return cluster
  }

  /** Adds the processes of a resource. */
  run(resource: Resource, processes: readonly Configured[]): void {
    this.taken.add(resource)
    for (const process of processes) this.processes.push({ process, namespace: resource.namespace })
  }

  note(at: Place, says: string, gap?: Gap): void {
    this.notes.push({ ...placeOf(at), says, gap })
  }
}
