import { join } from "node:path"
import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { listFiles } from "../../../test/helpers/project-files.ts"
import { sameData } from "../../engine/data.ts"
import { replay } from "../../engine/index.ts"
import { packageRoot } from "../../support/package-root.ts"
import { readTrace } from "../trace/read.ts"
import { drawDiagram } from "./picture.ts"

const folder = join(packageRoot, "traces")
const files = listFiles("traces", ".yaml")

const traceIn = (name: string) => readTrace(join(folder, name), systems)

const pictureIn = (name: string) => {
  const { model, data } = traceIn(name)
  return drawDiagram(model, { ...data, where: data.where ?? {} })
}

test("every trace has lanes, and every arrow leads from one of them to another", () => {
  for (const file of files) {
    const { lanes, steps } = pictureIn(file)
    const ends = steps.flatMap(({ arrows }) => arrows.flatMap(({ from, to }) => [from, to]))
    expect([file, lanes.length > 0, ends.filter((end) => !lanes.includes(end))]).toEqual([file, true, []])
  }
})

test("the parts of a step come to the same state as the step", () => {
  for (const file of files.filter((name) => /^(bugs\/K|cluster|kraft)/.test(name))) {
    const { model, data } = traceIn(file)
    const { states } = replay(model, data.steps)
    for (const [index, step] of data.steps.entries()) {
      const last = model.story?.within?.(states[index] ?? {}, step).at(-1)
      if (last !== undefined)
        expect([file, index, sameData(last.after, states[index + 1])]).toEqual([file, index, true])
    }
  }
})
