import { join } from "node:path"
import { expect, test } from "vitest"
import { fileIn, toyRoot } from "../../../test/helpers/toy-io.ts"
import { packageRoot } from "../../support/package-root.ts"
import { findTrace } from "./find-trace.ts"

const shipped = { path: join(packageRoot, "traces/bugs/KIP-101.yaml"), shownAs: "traces/bugs/KIP-101.yaml" }

test.each(["bugs/KIP-101", "bugs/KIP-101.yaml", "KIP-101", "./traces/bugs/KIP-101"])(
  "%s is a trace that comes with the package",
  (given) => {
    expect(findTrace(given, packageRoot)).toEqual(shipped)
  },
)

test.each([
  "missed-epoch",
  "CANDIDATE-5",
  "candidate-5",
  "traces/bugs/CANDIDATE-5.yaml",
  "node_modules/quorate/traces/bugs/CANDIDATE-5.yaml",
])("%s is the trace of an unreported bug", (given) => {
  expect(findTrace(given, packageRoot).shownAs).toBe("traces/bugs/missed-epoch.yaml")
})

test("a property names the trace of its mutant, and a name that several traces have names none", () => {
  const found = findTrace("one-leader-per-epoch", packageRoot)
  expect(found.shownAs).toBe("traces/cluster/one-leader-per-epoch.yaml")
  expect(findTrace("WeakIsr", packageRoot).shownAs).toBe("WeakIsr")
})

test("of the traces of a property in both clusters, the one with KRaft needs its folder", () => {
  expect(findTrace("cluster-heals", packageRoot).shownAs).toBe("traces/cluster/cluster-heals.yaml")
  expect(findTrace("kraft/cluster-heals", packageRoot).shownAs).toBe("traces/kraft/cluster-heals.yaml")
})

test("a file of the user's comes first, whatever it is called", () => {
  const mine = fileIn(toyRoot(), "KIP-101.yaml", "model: cluster")
  expect(findTrace(mine, packageRoot)).toEqual({ path: mine, shownAs: mine })
})

test.each(["missing.yaml", "../package.json", "traces/../LICENSE", "../README"])(
  "%s stays as it was given",
  (given) => {
    expect(findTrace(given, join(packageRoot, "traces"))).toMatchObject({ shownAs: given })
  },
)
