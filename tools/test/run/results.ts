// Turns the counts and divergences of the first phase into the rows and the notes of the report.

import { formatCount } from "../../../src/support/text.ts"
import type { StrictFeature } from "../../strict/core/feature.ts"
import type { Divergence, FeatureResult, RuleResult } from "../report.ts"
import type { TestedServer } from "../server.ts"
import type { PhaseResults } from "../verdict.ts"
import type { TestCampaign } from "./campaign.ts"
import type { BlockedRequests } from "./tally.ts"

type Row = Pick<StrictFeature<unknown, unknown>, "name" | "rules" | "lacks">

/** The rows of the report, and the divergences in their order. */
export function createResults(
  rows: readonly Row[],
  server: Pick<TestedServer, "offer" | "blockers">,
  { tally, findings }: TestCampaign,
  known: readonly string[],
): PhaseResults {
  const divergences = rows.flatMap(({ name: feature, rules }) =>
    [...findings.values()]
      .filter(({ rule }) => rule.name in rules)
      .toSorted((a, b) => a.id.localeCompare(b.id, "en"))
      .map(
        ({ mayLag: _, unchecked: __, isShrunk: ___, ...finding }): Divergence => ({
          ...finding,
          feature,
          isKnown: known.includes(finding.id),
        }),
      ),
  )
  const features = rows.map(({ name, rules: all, lacks }): FeatureResult => {
    const rules = Object.values(all).map((rule) => tally.resultOf(rule))
    const reason = lacks?.(server.offer)
    if (divergences.some(({ feature }) => feature === name)) return { name, status: "diverges", rules }
    // A missing response is a divergence of the row `protocol`. `unchecked` is the rule that it kept from being
    // checked, and that rule's feature does not pass either.
    if ([...findings.values()].some(({ unchecked }) => unchecked !== undefined && unchecked.name in all))
      return { name, status: "diverges", reason: "a request got no response", rules }
    if (reason !== undefined) return { name, status: "not offered", reason, rules }
    const obstacle = server.blockers?.(name) ?? findBlocker(rules, [...tally.blockers.values()])
    if (obstacle !== undefined) return { name, status: "not checked", reason: obstacle, rules }
    return {
      name,
      status: selectDecisiveRules(rules).some(({ checks }) => checks > 0) ? "passed" : "not checked",
      rules,
    }
  })
  return { features, divergences }
}

/** Conventions alone do not show that a feature works, unless it has nothing else. */
function selectDecisiveRules(rules: readonly RuleResult[]): readonly RuleResult[] {
  const guarantees = rules.filter(({ kind }) => kind === "guarantee")
  return guarantees.length > 0 ? guarantees : rules
}

/**
 * The setting or ACL that leaves a guarantee unchecked, or that has ended the runs before they reached half of the
 * guarantees.
 */
function findBlocker(all: readonly RuleResult[], blockers: readonly BlockedRequests[]): string | undefined {
  const rules = selectDecisiveRules(all)
  const isThin = 2 * rules.filter(({ checks }) => checks > 0).length < rules.length
  return blockers.find((one) =>
    rules.some(({ name, checks }) => one.rules.has(name) && (checks === 0 || one.isGuess || isThin)),
  )?.reason
}

/** What a reader must know about the runs. Saved cases run as they are, so a replay shrinks nothing. */
export function listNotes({ tally, findings, suspects, skipped }: TestCampaign, isReplay: boolean): readonly string[] {
  const long = [...findings.values()].filter(({ isShrunk }) => !isReplay && isShrunk !== true).map(({ id }) => id)
  const open = [...new Set(suspects)].map((request) => `"${request}"`)
  return [
    ...[...tally.blockers.values()].map(
      ({ requests, reason }) => `Skipped ${formatCount(requests, "request")}: ${reason}`,
    ),
    skipped.length > 0 && `Not run, because the server does not offer a feature that they need: ${skipped.join(", ")}`,
    tally.deadVersions.length > 0 &&
      `Later runs avoided versions that got no response: ${tally.deadVersions.join(", ")}`,
    tally.spoilers.length > 0 && `Later runs skipped commands that ended most runs early: ${tally.spoilers.join(", ")}`,
    long.length > 0 && `Not fully shrunk, so fewer requests may reproduce them: ${long.join(", ")}`,
    suspects.length > 1 &&
      `Any of these requests may have stopped the server, and --parallel 1 shows which: ${open.join(", ")}`,
  ].filter((note) => note !== false)
}
