import type { ContainerImage } from "../../../formats/spec/images.ts"
import { listProfileNames } from "../../../formats/spec/profiles.ts"
import { packageRoot } from "../../../support/package-root.ts"

/** The last patch of each series of Kafka that has ended. */
const lastPatches = new Map(
  [
    "0.8.1.1 0.8.2.2 0.9.0.1 0.10.0.1 0.10.1.1 0.10.2.2 0.11.0.3 1.0.2 1.1.1 2.0.1 2.1.1 2.2.2 2.3.1 2.4.1 2.5.1 2.6.3",
    "2.7.2 2.8.2 3.0.2 3.1.2 3.2.3 3.3.2 3.4.1 3.5.2 3.6.2 3.7.2 3.8.1",
  ].flatMap((line) => line.split(" ").map((release) => [release.slice(0, -2), Number(release.at(-1))] as const)),
)

/** The tag of an unknown image called `kafka`, if it is exactly a release of Kafka. That of Scala may come before it. */
export function guessRelease({ family, title, tag }: ContainerImage): string | undefined {
  if (family !== "unknown" || !/(^|\/)kafka$/.test(title)) return undefined
  const [, series = "", patch] = /^(?:2\.1\d-)?([\d.]+)\.(\d)$/.exec(tag) ?? []
  const profiles = listProfileNames(packageRoot)
  // A series that is still maintained has no last patch. A release of it is known to exist if the package has a profile
  // for it.
  const isMaintained =
    profiles.includes(`kafka-${series}`) && (patch === "0" || profiles.includes(`kafka-${series}.${patch}`))
  const exists = isMaintained || Number(patch) <= (lastPatches.get(series) ?? -1)
  return exists ? `${series}.${patch}` : undefined
}
