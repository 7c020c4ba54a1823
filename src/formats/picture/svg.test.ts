import { join } from "node:path"
import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { packageRoot } from "../../support/package-root.ts"
import { readTrace } from "../trace/read.ts"
import { drawDiagram } from "./picture.ts"
import { renderSvg } from "./svg.ts"

function drawn(bug: string, says = "A property"): string {
  const { model, data } = readTrace(join(packageRoot, `traces/bugs/${bug}.yaml`), systems)
  return renderSvg(drawDiagram(model, { ...data, where: data.where ?? {} }), {
    says,
    isBroken: true,
    verdict: "✗ violated",
  })
}

const textsOf = (svg: string, look: string): readonly string[] =>
  [...svg.matchAll(new RegExp(`<text class="${look}"[^>]*>(.*)</text>`, "g"))].map(([, text = ""]) => text)

test("each process has a lane, and the step that violates the property is red", () => {
  const svg = drawn("KIP-101")
  expect(textsOf(svg, "strong middle")).toEqual([
    "client 1",
    "controller 2",
    "broker 1",
    "broker 2",
    "broker 3",
    "ZooKeeper 1",
  ])
  expect(textsOf(svg, "strong bad").join(" ")).toContain("broker 3 truncates r1 from its log")
  expect(textsOf(svg, "small middle").slice(-3)).toEqual(["leads r1", "r1", "empty"])
})

test("healing has a heading, and no single step is red", () => {
  const svg = drawn("KAFKA-13091")
  expect(textsOf(svg, "strong soft")).toEqual(["Faults stop here. The rest is automatic."])
  expect(textsOf(svg, "strong bad")).toEqual(["✗ violated: A property"])
})

test("the line of a late message has no gap, and leads from its sender to its receiver", () => {
  const paths = [...drawn("ZOOKEEPER-417").matchAll(/class="arrow late" d="M(\d+) [\d.]+([HV])(\d+)/g)]
  const across = paths.filter(([, , way]) => way === "H").map(([, from, , to]) => [Number(from), Number(to)])
  const down = paths.filter(([, , way]) => way === "V").map(([, x]) => Number(x))
  const server1 = 526
  const track = 702
  const server3 = 758
  expect(across).toEqual([
    [server1, track],
    [track, server3],
  ])
  expect(down).toEqual(Array(9).fill(track))
})

test("a description begins further right if a step number has more than two digits", () => {
  const indentAfter = (number: number): number => {
    const step = {
      number,
      part: "steps",
      kind: "fault",
      says: "crash",
      isMinor: false,
      arrows: [],
      summary: {},
    } as const
    const svg = renderSvg(
      { lanes: [], facts: [], start: {}, steps: [step] },
      { says: "", isBroken: false, verdict: "" },
    )
    return Number(/x="(\d+)" y="\d+">crash</.exec(svg)?.[1])
  }
  expect([9, 99, 100, 1000].map(indentAfter)).toEqual([40, 40, 49, 58])
})

test("no text becomes markup", () => {
  expect(drawn("KIP-101", "<script>&\u0000")).toContain("<title>&#60;script&#62;&#38; </title>")
})

test("characters that XML forbids become spaces", () => {
  expect(drawn("KIP-101", "a\uFFFEb\uFFFFc\uD800d😀")).toContain("<title>a b c d😀</title>")
})
