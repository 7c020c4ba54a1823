import { joinTruncated } from "../../../../support/nearest.ts"
import { type Configured, placeOf } from "../../files/setting.ts"
import { addressIn, controllersOf, votersIn } from "../addresses.ts"
import { idsOf } from "../parts.ts"
import { itemsOf, rolesOf, settingOf } from "../values.ts"
import { certain, isApart, isLoopback, type Member, type Mistake, suspected } from "./member.ts"

/** The processes of a KRaft cluster, checked as `KafkaConfig.validateValues` does at startup. */
export function kraftMembers(processes: readonly Configured[]): readonly Member[] {
  return processes.flatMap((process) => {
    const setting = settingOf(process, "controller.quorum.voters")
    const place = placeOf(setting ?? process)
    const entries = votersIn(process).flatMap(({ id, host, port }) =>
      id === undefined ? [] : { id, host, ports: [port], ...place },
    )
    const { name, count } = process
    const { isController } = rolesOf(process)
    const listener = controllerListenerOf(process)
    const mistakeOf = (id: number): Mistake | undefined => {
      if (entries.length === 0) return inBootstrapServers(process, processes)
      const isListed = entries.some((entry) => entry.id === id)
      if (isListed && !isController)
        return certain(
          place,
          `${name} does not start: its id ${id} is among the voters, but it lacks the controller role`,
        )
      if (!isListed && isController)
        return certain(
          place,
          `${name} does not start: its id ${id} is not among the voters (${joinTruncated(
            entries.map((one) => String(one.id)),
            8,
          )})`,
        )
      const isHidden = isController && isLoopback(listener) && processes.some((other) => isApart(process, other))
      return isHidden
        ? suspected(place, `${name} listens for the quorum at ${listener}, which other containers cannot reach`)
        : undefined
    }
    const ports = entries.every((entry) => entry.ports[0]) ? itemsOf(addressIn(listener).port) : []
    const ids = idsOf(process)
    return (ids.length === 0 ? [undefined] : ids)
      .slice(0, count)
      .map((id) => ({ process, id, entries, ports, mistake: id === undefined ? undefined : mistakeOf(id) }))
  })
}

/** The host and port of the first controller listener. Empty if the files do not show it. */
function controllerListenerOf(process: Configured): string {
  const [name = "CONTROLLER"] = itemsOf(settingOf(process, "controller.listener.names")?.value.toUpperCase())
  const listeners = settingOf(process, "listeners")
  const found = itemsOf(listeners?.suppliedBy ? "" : listeners?.value).find((one) =>
    one.toUpperCase().startsWith(`${name}://`),
  )
  return found?.split("://")[1] ?? ""
}

/** A dynamic quorum has no list of voters, but a container must find a controller. A name with dots may be in an outside DNS. */
function inBootstrapServers(process: Configured, all: readonly Configured[]): Mistake | undefined {
  const setting = settingOf(process, "controller.quorum.bootstrap.servers")
  if (setting === undefined || !isApart(process)) return undefined
  const hosts = controllersOf(process).map(({ host }) => host)
  const mayExist = (host: string): boolean =>
    /[.:$]|^localhost$/.test(host) || all.some(({ network }) => network?.isAt(host, undefined) ?? true)
  return hosts.some(mayExist)
    ? undefined
    : suspected(setting, `the input has no server at ${joinTruncated(hosts, 7)}, so the quorum may not form`)
}
