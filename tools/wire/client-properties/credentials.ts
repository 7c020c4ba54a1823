import type { SaslClient } from "../access.ts"
import { type Credentials, mechanisms } from "../sasl.ts"
import type { ClientSettings } from "./settings.ts"

/** Mechanisms that we lack, and may name in a message. */
const others = ["GSSAPI", "OAUTHBEARER", "AWS_MSK_IAM"]

/** The mechanism, with the user and the password of librdkafka's keys or of Java's `sasl.jaas.config`. */
export function readSasl(settings: ClientSettings): SaslClient {
  const expected = `expected one of ${[...mechanisms.keys()].join(", ")}`
  const key = settings.firstOf("sasl.mechanism", "sasl.mechanisms")
  if (key === undefined)
    throw settings.errorAt(
      "security.protocol",
      `SASL needs sasl.mechanism: ${expected}. Its default, GSSAPI, is not supported`,
    )
  const mechanism = settings.get(key)?.toUpperCase() ?? ""
  const logInWith = mechanisms.get(mechanism)
  if (logInWith === undefined)
    throw settings.errorAt(key, others.includes(mechanism) ? `${mechanism} is not supported; ${expected}` : expected)
  return { mechanism, logIn: logInWith(readCredentials(settings)) }
}

function readCredentials(settings: ClientSettings): Credentials {
  if (settings.firstOf("sasl.username", "sasl.jaas.config") === "sasl.jaas.config")
    return parseJaas(settings.get("sasl.jaas.config") ?? "", settings)
  const username = settings.get("sasl.username")
  const password = settings.get("sasl.password")
  if (username !== undefined && password !== undefined) return { username, password }
  throw settings.errorAt("security.protocol", "SASL needs sasl.jaas.config, or sasl.username and sasl.password")
}

/** A comment, a text in quotes, a word, or a sign, as Java's `StreamTokenizer` sees them. */
const token = /\/\*.*?\*\/|\/\/[^\n]*|"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|[^\s=;"']+|\S/gs

const escapes: Readonly<Record<string, string>> = { a: "\x07", b: "\b", f: "\f", n: "\n", r: "\r", t: "\t", v: "\v" }

function unquote(text: string): string {
  if (!/^["']/.test(text)) return text
  return text
    .slice(1, -1)
    .replaceAll(/\\(?:([0-3][0-7]{2}|[0-7]{1,2})|(.))/gs, (_, octal?: string, sign = "") =>
      octal === undefined ? (escapes[sign] ?? sign) : String.fromCharCode(Number.parseInt(octal, 8)),
    )
}

/** Reads `MODULE required username="…" password="…";`. */
function parseJaas(jaas: string, settings: ClientSettings): Credentials {
  const tokens = (jaas.match(token) ?? []).filter((one) => !/^\/[*/]/.test(one))
  const option = (name: string): string => {
    const at = tokens.findIndex((one, index) => one === name && tokens[index + 1] === "=")
    const value = at < 0 ? undefined : tokens[at + 2]
    if (value !== undefined && !/^["';=]$/.test(value)) return unquote(value)
    const message = `expected ${name}="…" in it. If the entry has several lines, each but the last must end with a backslash`
    throw settings.errorAt("sasl.jaas.config", message)
  }
  return { username: option("username"), password: option("password") }
}
