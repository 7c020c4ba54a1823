// Infers the broker ids or ZooKeeper ids of a workload's pods from the script or variable that computes them.

import { posix } from "node:path"
import { type Container, readContainer } from "../containers/container.ts"
import { listUnexported } from "../containers/control-flow.ts"
import { runsUnknownProgram } from "../containers/prepared.ts"
import type { YamlPart } from "../yaml-part.ts"
import type { ResourceInventory } from "./inventory.ts"
import { listWrittenIds, splitCommands, withOrdinal } from "./ordinal.ts"
import { numbersFrom } from "./parts.ts"
import { Pod } from "./pod.ts"
import type { WorkloadServer } from "./server.ts"
import { pathInVolume } from "./volumes.ts"

/** The ids of the pods, if the first two show that they count up with the pods' numbers. */
export function inferIds(server: WorkloadServer, inventory: ResourceInventory): readonly number[] | undefined {
  const [first, second] = server.pods.slice(0, 2).map((name) => findId(server, name, inventory))
  return first !== undefined && (server.pods.length === 1 || second === first + 1)
    ? numbersFrom(first, server.pods.length)
    : undefined
}

function findId(server: WorkloadServer, podName: string, inventory: ResourceInventory): number | undefined {
  const pod = new Pod(server.resource, server.spec, podName, inventory)
  const mayChangeId = (init: YamlPart): boolean =>
    reachesServer(server, init) && runsUnknownProgram(pod.container(init))
  // An unknown program in an init container may write ZooKeeper's `myid`. For Kafka this needs no check here: its id is
  // in its configuration file, and `Pod` notes a program that may change that file.
  if (server.contained.kind === "zookeeper" && pod.initContainers.some(mayChangeId)) return undefined
  const written = [...pod.initContainers, server.container].flatMap((writer) =>
    listWrittenIds(pod.scriptOf(writer)).filter(({ path }) => reachesServer(server, writer, path)),
  )
  if (written.length > 0) return parseOnlyId(written.map(({ id }) => id))
  const container = pod.container(server.container)
  const settings = readContainer(container)?.settings ?? []
  const found = [
    findComputedId(container, podName),
    ...["node.id", "broker.id", "myid"].map((id) => settings.find(({ name }) => name === id)?.value),
    // The variables of an init container end with it.
    findAssignedId(container, pod.scriptOf(server.container)),
  ].find((id) => /^\d+$/.test(String(id)))
  return found === undefined ? undefined : Number(found)
}

/**
 * Whether a container writes into the folder from which the server takes its id. Only the folders are compared, because
 * scripts often write a temporary file and rename it. If the script does not show its path, the container must at least
 * have access to that folder.
 */
function reachesServer({ pod, container, contained }: WorkloadServer, writer: YamlPart, path?: string): boolean {
  const locate = (part: YamlPart, file: string) => {
    const mount = pod.volumes.mountAt(part, file)
    const inner = mount ? pathInVolume(mount, file) : file
    return { storage: mount?.name ?? part, folder: posix.dirname(inner) }
  }
  const reachable = new Set([writer, ...pod.volumes.mountsOf(writer).map(({ name }) => name)])
  const { idFiles } = contained
  if (idFiles === undefined)
    return writer === container || pod.volumes.mountsOf(container).some(({ name }) => reachable.has(name))
  const target = path === undefined ? undefined : locate(writer, path)
  return idFiles
    .map((file) => locate(container, file))
    .some(({ storage, folder }) =>
      target ? target.storage === storage && target.folder === folder : reachable.has(storage),
    )
}

/** Some images run the command in a variable, and take its output as the id. */
function findComputedId({ variables }: Container, podName: string): string | undefined {
  const command = variables.find(({ name }) => /^(KAFKA_)?(BROKER|NODE)_ID_COMMAND$/.test(name))?.value
  return (command === undefined ? [] : [`$(${command})`, command])
    .map((text) => /^(?:echo )?(\d+)$/.exec(withOrdinal(text, podName, variables))?.[1])
    .find((id) => id !== undefined)
}

/**
 * The id that a script assigns to a variable such as `KAFKA_NODE_ID`. Conditions are ignored, because charts use them
 * only to choose between the names of that variable.
 */
function findAssignedId({ variables }: Container, script: string): number | undefined {
  const unexported = listUnexported(splitCommands(script), variables)
  const assigned = [
    ...script.matchAll(/\b(?:KAFKA_(?:CFG_)?(?:BROKER|NODE)|ZOO(?:KEEPER)?_(?:SERVER|MY))_ID="?([^\s";&]*)/g),
  ].filter(([text]) => !unexported.some((variable) => text.startsWith(`${variable}=`)))
  const given = variables.filter(({ name }) => assigned.some(([text]) => text.startsWith(`${name}=`)))
  return parseOnlyId([...assigned.map(([, id = ""]) => id), ...given.map(({ value }) => value)])
}

/** The id on which all branches of a script agree. */
const parseOnlyId = ([first = "", ...others]: readonly string[]): number | undefined =>
  /^\d+$/.test(first) && others.every((id) => id === first) ? Number(first) : undefined
