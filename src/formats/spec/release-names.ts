import { findImageRelease, kafkaOfConfluent, parseImage } from "./images.ts"

/** The Apache release that a version string means. */
export interface NamedRelease {
  /** Undefined if the string does not say. */
  readonly product: string | undefined
  readonly version: string
  /** Says how the string was translated, unless it is a plain version. */
  readonly note?: string
}

const plain = /^(?:apache[ _-]*)?([a-z]{2,})?[ _-]*v?(\d+(?:\.\d+){0,3})(?:\.x)?$/

/** The product and its vendor, the Scala version, the release, and a suffix such as `-ccs`, `.x.kraft` or `-bin.tar.gz`. */
const packaged = /^([a-z _:-]*?)(?:2\.(?:1\d|[89]\.\d)-(?=\d+\.))?v?(\d+(?:\.\d+){1,3})((?:\.[a-z]|[ +-]).*)?$/

const productWords =
  /^(|apache|kafka|clients|streams|zookeeper|zk|amazon|aws|msk|cp|confluent|platform|community|oss|server|version)$/

/** Reads a version as Apache, Confluent Platform, Amazon MSK, image tags and archive names spell it. */
export function parseReleaseName(given: string): NamedRelease | undefined {
  const text = given.trim().toLowerCase()
  if (text.length > 300) return undefined
  const [, word, number] = plain.exec(text) ?? []
  const name = text.split(/[/\\]/).at(-1) ?? ""
  const found = (/:\S/.test(name) ? parseImageRelease(text) : undefined) ?? parsePackageRelease(name)
  // A plain version needs no note, unless it was translated to another number, or names MSK.
  if (number !== undefined && (found === undefined || (found.version === number && word !== "msk")))
    return { product: word === "zk" ? "zookeeper" : word, version: number }
  if (found === undefined) return undefined
  const { product, version, isConfluent } = found
  const title = product === undefined ? "release" : `Apache ${product === "kafka" ? "Kafka" : "ZooKeeper"}`
  const note = isConfluent
    ? `${given} is read as Confluent Platform, based on ${title} ${version}. Its patch releases may have later fixes`
    : `${given} is read as ${title} ${version}`
  return { product, version, note }
}

interface ParsedRelease extends NamedRelease {
  readonly isConfluent: boolean
}

function parseImageRelease(text: string): ParsedRelease | undefined {
  const { kind, family } = parseImage(text)
  const version = findImageRelease(text)
  if (version === undefined) return undefined
  const isConfluent = family === "confluent" || family === "local"
  return { product: kind === "zookeeper" ? kind : "kafka", version, isConfluent }
}

function parsePackageRelease(name: string): ParsedRelease | undefined {
  // Strimzi's tags begin with its own version.
  const [, prefix = "", number, suffix = ""] =
    packaged.exec(name.replace(/^[\w.]+-(?=kafka-\d)(?<=\d-|latest-)/, "")) ?? []
  if (number === undefined || !prefix.split(/[ _:-]+/).every((word) => productWords.test(word))) return undefined
  // Kafka has no release from 5 to 8, so such a number is one of Confluent Platform.
  const isConfluent = /cp|confluent/.test(prefix) || /^-(ccs|ce)\b/.test(suffix) || /^[5-8]\./.test(number)
  // Confluent does not publish which ZooKeeper its releases have.
  if (/zookeeper|zk/.test(prefix))
    return isConfluent ? undefined : { product: "zookeeper", version: number, isConfluent }
  // MSK's own patch releases have a fourth number.
  const version = isConfluent ? kafkaOfConfluent(number) : number.replace(/^([1-9]\.\d+\.\d+)\.\d+$/, "$1")
  const product = isConfluent || /kafka|msk|kraft|tiered|^2\.1\d-/.test(name) ? "kafka" : undefined
  return version === undefined ? undefined : { product, version, isConfluent }
}
