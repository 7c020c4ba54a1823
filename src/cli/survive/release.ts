import type { Survival } from "../../commands/survive/survival.ts"
import type { ReleaseBugs } from "../../deployment/known-bugs.ts"
import { systemOf } from "../../formats/spec/kafka-mode.ts"
import { joinTruncated } from "../../support/nearest.ts"
import { nameEvidence } from "../print/bug-evidence-text.ts"
import { describeRules } from "../print/evidence.ts"

/** What backs the rules of the cluster's release, and which of its bugs can lose records. */
export function describeRelease(
  { system, cluster: { profiles, metadata }, releaseDefects }: Survival,
  program: string,
): readonly string[] {
  if (system === "zookeeper") return [describeEnsemble(releaseDefects, program)]
  if (profiles?.kafka === undefined) return []
  const rules = describeRules(profiles.kafka, systemOf(metadata.kind))
  if (!releaseDefects?.defects.length) return [rules]
  const { release } = releaseDefects
  return [
    rules,
    `Known bugs in Kafka ${release} can lose acknowledged records with these settings: ${joinTruncated(namesOf(releaseDefects, "kafka"), 8)}. See ${program} bugs --kafka ${release} --mode ${metadata.kind}`,
  ]
}

const namesOf = ({ defects }: ReleaseBugs, system: "kafka" | "zookeeper"): readonly string[] =>
  defects.map(({ id, isPredicted, evidence }) => {
    if (!isPredicted) return id
    return `${id} (${evidence === "classes" ? `seen on ${nameEvidence(evidence, system)}` : "predicted"})`
  })

function describeEnsemble(known: ReleaseBugs | null, program: string): string {
  const command = `${program} bugs --zookeeper ${known?.release ?? "VERSION"}`
  if (known === null) return `The ZooKeeper version is unknown. For its known bugs, see ${command}`
  return `Known bugs in ZooKeeper ${known.release}, worst first: ${namesOf(known, "zookeeper").join(", ") || "none"}. The table does not include them. See ${command}`
}
