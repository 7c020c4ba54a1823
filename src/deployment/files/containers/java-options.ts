// Finds the mistakes in what a container gives to Java: its heap, and the files with its keys and its logins.

import type { ContainerReader } from "./container-reader.ts"
import type { DraftSetting } from "./environment.ts"

const loginOption = /-Djava\.security\.auth\.login\.config==?["']?([^\s"']+)/

/** The log cleaner takes this much of the heap at startup (`log.cleaner.dedupe.buffer.size`). */
const cleanerBytes = 128 * 2 ** 20

/** NaN for a size that Java refuses, such as `1GB` or `1.5G`. */
function parseSize(text: string): number {
  const [, digits, unit = ""] = /^(\d+)([kmgt]?)$/.exec(text.toLowerCase()) ?? []
  return Number(digits) * 1024 ** ["", "k", "m", "g", "t"].indexOf(unit)
}

/** Why a server does not start with some options of Java. Of two equal options, the later one counts. */
export function findHeapMistake(options: readonly string[], hasCleaner: boolean): string | undefined {
  const sizeOf = (prefix: string): number | undefined => {
    const option = options.findLast((one) => one.startsWith(prefix))
    return option === undefined ? undefined : parseSize(option.slice(prefix.length))
  }
  const [initial = 0, most = Infinity] = [sizeOf("-Xms"), sizeOf("-Xmx")]
  if (Number.isNaN(initial + most) || options.some((one) => /^(["']-|Xm[sx]|-xm[sx])/.test(one)))
    return "Java takes each size as a whole number with one letter, as in -Xmx1G, and without quotes"
  if (initial > most) return "-Xms must not exceed -Xmx"
  return hasCleaner && most <= cleanerBytes ? "the log cleaner alone needs 128 MB. Raise -Xmx" : undefined
}

export function noteHeap(reader: ContainerReader, settings: ReadonlyMap<string, DraftSetting>): void {
  const heap = reader.variable("KAFKA_HEAP_OPTS")
  if (heap === undefined || heap.isUnknown) return
  const isBroker = settings.has("zookeeper.connect") || settings.get("process.roles")?.value.includes("broker") === true
  const hasCleaner = isBroker && !settings.has("log.cleaner.dedupe.buffer.size") && !settings.has("log.cleaner.enable")
  const mistake = findHeapMistake(heap.value.trim().split(/\s+/), hasCleaner)
  if (mistake !== undefined)
    reader.noteGap("start", `the server may not start with this ${heap.name}: ${mistake}`, heap)
}

/** Whether Java may get a JAAS file. */
export const hasLoginFile = ({ variables }: ContainerReader): boolean =>
  [...variables.values()].some(({ name, value, isUnknown }) => (isUnknown ? /OPT/.test(name) : loginOption.test(value)))

/**
 * Notes each key store, trust store or JAAS file that no mount provides. Call it only for an image that has no such
 * files of its own. Any path in a mounted folder counts as present, because secrets may be put there later.
 */
export function noteUnmountedFiles(reader: ContainerReader, settings: ReadonlyMap<string, DraftSetting>): void {
  const stores = [...settings.values()].flatMap((one) => {
    const key = /(?:^|\.)ssl\.(?:key|trust)store\.(location|filename)$/.exec(one.name)?.[1]
    return key === undefined ? [] : { ...one, value: (key === "filename" ? "/etc/kafka/secrets/" : "") + one.value }
  })
  const logins = [...reader.variables.values()].map((one) => ({
    ...one,
    value: loginOption.exec(one.value)?.[1] ?? "",
  }))
  const isSecured = /SSL/i.test(
    ["listeners", "listener.security.protocol.map"].map((one) => settings.get(one)?.value).join(),
  )
  const isThere = (path: string): boolean =>
    /^\/(run\/secrets|usr\/lib\/jvm|opt\/java|etc\/(pki|ssl))\//.test(path) ||
    reader.container.mounted.some((mount) => `${path}/`.startsWith(`${mount.replace(/\/$/, "")}/`))
  for (const file of [...(isSecured ? stores : []), ...logins])
    if (file.value.startsWith("/") && !file.isUnknown && !isThere(file.value))
      reader.noteGap("start", `Kafka needs the file ${file.value} to start, and no mount has it. Mount it`, file)
}
