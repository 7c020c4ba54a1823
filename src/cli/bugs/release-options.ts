import type { ReleaseMode } from "../../formats/spec/kafka-mode.ts"
import { listProfileNames } from "../../formats/spec/profiles.ts"
import { modesIn, type ProductRelease, productNames } from "../../formats/spec/release-bugs.ts"
import { parseReleaseName } from "../../formats/spec/release-names.ts"
import { compareVersions, releaseLineOf } from "../../formats/spec/versions.ts"
import { QuorateError } from "../../support/errors.ts"
import { modeNames } from "../print/known-bug-text.ts"

export const releaseOptions = {
  kafka: { type: "string", multiple: true },
  zookeeper: { type: "string", multiple: true },
  mode: { type: "string" },
  all: { type: "boolean" },
} as const

interface Values {
  readonly kafka?: readonly string[] | undefined
  readonly zookeeper?: readonly string[] | undefined
  readonly mode?: string | undefined
}

export const releaseName = ({ product, version, mode }: ProductRelease): string =>
  `${productNames[product]} ${version}${mode === undefined ? "" : ` with ${modeNames[mode]}`}`

/**
 * A bug id such as KAFKA-7128 is no release, and neither is an error message that begins with a version, which has
 * further words after it.
 */
function isRelease(text: string): boolean {
  const { product = "kafka", version = "" } = parseReleaseName(text) ?? {}
  return Object.hasOwn(productNames, product) && version.includes(".") && !/\d \w+ \w/.test(text)
}

function refuse(message: string): never {
  throw new QuorateError("USAGE", `bugs: ${message}`)
}

/** The releases that a command line names: none, one, or the two of an upgrade. `texts` spell them, and `words` are its other arguments. */
export function parseReleases(
  { kafka, zookeeper, mode }: Values,
  positionals: readonly string[],
  root: string,
): {
  readonly releases: readonly ProductRelease[]
  readonly words: readonly string[]
  readonly texts: readonly string[]
} {
  if (kafka && zookeeper) refuse("expected --kafka or --zookeeper, found both. Ask about one at a time")
  if (mode !== undefined && !kafka) refuse("--mode is for --kafka")
  const given = kafka ?? zookeeper
  const areReleases = positionals.every(isRelease)
  const more = areReleases ? positionals : []
  const words = areReleases ? [] : positionals
  if (given === undefined && more.length > 0) refuse(`write --kafka ${more[0]} or --zookeeper ${more[0]}`)
  const product = kafka ? "kafka" : "zookeeper"
  // One value can name both releases of an upgrade, as `3.9.1,4.1.0` or `3.9.1..4.1.0`.
  const texts = [...(given ?? []).flatMap((text) => text.split(/,|(?<=\w)\.\./)), ...more]
  const versions = texts.map((text) => parseVersion(text, product, root))
  if (versions.length > 2) refuse(`expected one release, or two for an upgrade, found ${versions.length}`)
  const wanted = mode === undefined ? undefined : parseMode(mode, versions[0] ?? "")
  const releases = versions.map((version, at): ProductRelease => {
    // Amazon MSK's versions name the mode, as in 3.7.x.kraft. A mode that a release lacks is dropped, because an
    // upgrade to 4.0 includes the migration to KRaft.
    const own = wanted ?? (/\.kraft\b/i.test(texts[at] ?? "") ? "kraft" : undefined)
    return { product, version, mode: modesIn(version).find((one) => one === own) }
  })
  return { releases, words, texts }
}

const parseMode = (text: string, version: string): ReleaseMode =>
  modesIn(version).find((one) => one === text.toLowerCase()) ??
  refuse(`--mode: expected ${modesIn(version).join(" or ")} for Kafka ${version}, found ${text}`)

/** The last release line of each finished major version of Kafka. A later number, such as 2.9, was never released. */
const lastLines = ["0.11.0", "1.1", "2.8", "3.9"]

/** Parses and validates a version. A release line such as 3.9 means its first release, 3.9.0. */
function parseVersion(text: string, product: ProductRelease["product"], root: string): string {
  const { version = "", product: named = product } = parseReleaseName(text) ?? {}
  if (!version.includes(".") || named !== product)
    refuse(
      `--${product}: expected a release such as 3.9.1, found ${text}. ${productNames[product]} logs its version at start-up`,
    )
  const lines = listProfileNames(root).flatMap((name) =>
    name.startsWith(product) ? releaseLineOf(name.slice(product.length + 1)) : [],
  )
  const first = lines[0] ?? "0.0"
  const last = lines.at(-1) ?? "0.0"
  const end = lastLines.find((one) => product === "kafka" && one.split(".")[0] === version.split(".")[0]) ?? last
  if (compareVersions(version, first) < 0 || compareVersions(releaseLineOf(version), end) > 0)
    refuse(
      `--${product}: expected a release of Apache ${productNames[product]} from ${first} to ${last}, found ${text}`,
    )
  return version.split(".").length === 2 ? `${version}.0` : version
}
