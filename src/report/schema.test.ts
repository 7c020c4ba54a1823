import { expect, expectTypeOf, test } from "vitest"
import type * as z from "zod"
import { decide } from "./decide.ts"
import type { Judged, Report } from "./report.ts"
import { reportSchema } from "./schema.ts"

type Parsed = z.output<(typeof reportSchema.options)[0]>

/** Without the signature for further fields. */
type Named<T> = keyof { [Key in keyof T as string extends Key ? never : Key]: true }

test("the schema has each field and each word of the type", () => {
  expectTypeOf<Named<Parsed>>().toEqualTypeOf<keyof Report>()
  expectTypeOf<Named<Parsed["violations"][number]>>().toEqualTypeOf<keyof Judged>()
  expectTypeOf<Parsed["verdict"]>().toEqualTypeOf<Report["verdict"]>()
  expectTypeOf<Parsed["tolerated"][number]["because"]>().toEqualTypeOf<Report["tolerated"][number]["because"]>()
  expectTypeOf<Parsed["violations"][number]["cause"]["kind"]>().toEqualTypeOf<Judged["cause"]["kind"]>()
})

test("a report fits with further fields, but not with another verdict or without its lists", () => {
  const cause = { kind: "weak-setting", loss: "minIsrOne" } as const
  const report = decide({ faults: "given", findings: [{ property: "p", says: "r1 is lost", cause }] })
  const fits = (data: object): boolean => reportSchema.safeParse(data).success
  expect([{ ...report, seed: 1 }, { results: [report] }].map(fits)).toEqual([true, true])
  const wrong = [{ verdict: "fixed" }, { violations: undefined }, { doubts: ["a guess"] }]
  expect(wrong.map((change) => fits({ ...report, ...change }))).toEqual([false, false, false])
})
