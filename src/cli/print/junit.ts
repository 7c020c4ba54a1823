import { escapeMarkup } from "../../support/markup.ts"
import { maskSecrets } from "../../support/secrets/known.ts"

export interface JunitCase {
  readonly name: string
  readonly checks?: number | undefined
  /** Absent if the case passed. */
  readonly outcome?: { readonly tag: "failure" | "error" | "skipped"; readonly message: string } | undefined
  readonly details: readonly string[]
}

export function formatJunitXml(
  title: string,
  seconds: number,
  suites: readonly { readonly name: string; readonly cases: readonly JunitCase[] }[],
): string {
  const all = {
    name: title,
    ...countCases(suites.flatMap(({ cases }) => cases)),
    time: seconds.toFixed(3),
  }
  const body = suites.flatMap(({ name, cases }) =>
    element(
      "testsuite",
      { name, ...countCases(cases) },
      cases.flatMap((one) => formatCaseLines(one, name)),
    ),
  )
  return ['<?xml version="1.0" encoding="UTF-8"?>', ...element("testsuites", all, body), ""].join("\n")
}

function countCases(cases: readonly JunitCase[]): Attributes {
  const count = (tag: string): number => cases.filter(({ outcome }) => outcome?.tag === tag).length
  return { tests: cases.length, failures: count("failure"), errors: count("error"), skipped: count("skipped") }
}

function formatCaseLines({ name, checks, outcome, details }: JunitCase, classname: string): readonly string[] {
  const tag = outcome?.tag ?? "system-out"
  const attributes = outcome === undefined ? {} : { message: outcome.message }
  const inner = `<${formatOpeningTag(tag, attributes)}>${toXmlText(details.join("\n"))}</${tag}>`
  const isPlain = outcome === undefined && details.length === 0
  return element(
    "testcase",
    { classname, name, ...(checks !== undefined && { assertions: checks }) },
    isPlain ? [] : [inner],
  )
}

type Attributes = Readonly<Record<string, string | number>>

const element = (tag: string, attributes: Attributes, inner: readonly string[]): readonly string[] =>
  inner.length === 0
    ? [`<${formatOpeningTag(tag, attributes)}/>`]
    : [`<${formatOpeningTag(tag, attributes)}>`, ...inner.map((line) => `  ${line}`), `</${tag}>`]

const formatOpeningTag = (tag: string, attributes: Attributes): string =>
  [tag, ...Object.entries(attributes).map(([name, value]) => `${name}="${toXmlText(String(value))}"`)].join(" ")

/** XML has no way to write most control characters, half a surrogate pair, U+FFFE or U+FFFF. */
const toXmlText = (text: string): string =>
  escapeMarkup(maskSecrets(text).replaceAll(/[^\P{Cc}\n\t]|[\p{Cs}\ufffe\uffff]/gu, "\ufffd"))
