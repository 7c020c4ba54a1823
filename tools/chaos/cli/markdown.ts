import { formatBuild } from "../../../src/support/build-id.ts"
import { escapeControlCharacters } from "../../../src/support/printable.ts"
import { formatCount, formatList } from "../../../src/support/text.ts"
import { version } from "../../../src/support/version.ts"
import type { FailureOf } from "../core/finished-run.ts"
import { describeRepeats, descriptionOf } from "../report-text.ts"
import type { RealConfirmation, RealServers, RunTimelineEntry } from "../types.ts"

/* Writes the bug report of `--markdown`, for a failure that real servers have confirmed. */

/** A failure, with the command and the file that repeat it. */
export interface ReportedFailure extends FailureOf {
  readonly replay: string
  readonly savedText: string
}

/** All text from the application goes into code blocks, where a bug tracker renders no markup and notifies nobody. */
function codeBlock(lines: readonly string[], language = "text"): string {
  const text = lines.map(escapeControlCharacters).join("\n")
  const longest = (text.match(/`+/g) ?? []).reduce((most, { length }) => Math.max(most, length), 2)
  const fence = "`".repeat(longest + 1)
  return `${fence}${language}\n${text}\n${fence}`
}

const withTime = (at: number, text: string): string => `${at.toFixed(3).padStart(8)} s  ${text}`

function describeEntry({ kind, at, until, says }: RunTimelineEntry): string {
  if (kind !== "fault") return withTime(at, says)
  return withTime(at, `FAULT: ${says}${until === undefined ? "" : ` (until ${until.toFixed(3)} s)`}`)
}

function describeControl({ control }: RealConfirmation): string {
  if (control === undefined) return "There is none, because the failure needs no fault."
  const checks = Object.entries(control).flatMap(([name, count]) =>
    count ? `\`${name}\` (${formatCount(count, "check")})` : [],
  )
  return `The same application passed on new servers without faults${checks.length > 0 ? `: ${formatList(checks)}` : ""}.`
}

function formatFailure(
  failure: ReportedFailure,
  confirmation: RealConfirmation,
  servers: RealServers,
): readonly string[] {
  const { property, says, chart, excerpt = [], replay, savedText } = failure
  return [
    `# \`${property}\` is violated on ${servers.release}`,
    `Expected: ${descriptionOf(property)}. Observed:`,
    codeBlock([says]),
    `${describeRepeats(failure)} No response was forged, and no timeout was skipped.`,
    "## Versions",
    codeBlock([
      `${servers.release}, ${formatCount(servers.count, "server")} on one machine`,
      ...confirmation.clients.map((client) => `client: ${client}`),
      `quorate ${version()} (${formatBuild()}) on ${process.platform}`,
    ]),
    "## Server settings",
    codeBlock(
      Object.entries(servers.settings).map(([name, value]) => `${name}=${value}`),
      "properties",
    ),
    "## Faults and timeline",
    codeBlock(chart?.entries.map(describeEntry) ?? []),
    "## Requests around the faults, and at the end",
    codeBlock(confirmation.requests.map(({ at, source, line }) => withTime(at, `${source} | ${line}`))),
    ...(excerpt.length > 0 ? ["## From the application's log", codeBlock(excerpt)] : []),
    "## Control",
    describeControl(confirmation),
    "## To repeat it",
    codeBlock([replay], "sh"),
    "The file of `--replay`:",
    codeBlock(savedText.trimEnd().split("\n"), "json"),
  ]
}

/** The confirmed failures, for a bug tracker. */
export function formatBugReport(failures: readonly ReportedFailure[], servers: RealServers): string {
  const blocks = failures.flatMap((one) => (one.confirmation ? formatFailure(one, one.confirmation, servers) : []))
  return `${blocks.join("\n\n")}\n`
}
