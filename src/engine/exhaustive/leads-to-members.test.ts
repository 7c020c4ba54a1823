import { expect, test } from "vitest"
import { action, checkLeadsToRun, exhaustive, leadsTo, type Model, unless } from "../index.ts"

type State = { waiting: string[] }

/** Serves only these clients. */
const serving = (served: readonly string[]): Model<State> => ({
  name: "queue",
  initial: { waiting: [] },
  actions: [
    action<State, string>("Ask", {
      kind: "workload",
      choices: ["a", "b"],
      guard: ({ waiting }, client) => !waiting.includes(client),
      effect: ({ waiting }, client) => waiting.push(client),
    }),
    action<State, string>("Serve", {
      kind: "protocol",
      choices: served,
      guard: ({ waiting }, client) => waiting.includes(client),
      effect: ({ waiting }, client) => ({ waiting: waiting.filter((one) => one !== client) }),
    }),
  ],
})

const servedAmong = (each: readonly string[]) =>
  leadsTo<State>({
    name: "served",
    says: "Each waiting client is served",
    each,
    whenever: ({ waiting }, client) => waiting.includes(client),
    eventually: ({ waiting }, client) => !waiting.includes(client),
  })

test("a property must hold for each member, and a violation names it", () => {
  const property = servedAmong(["a", "b"])
  expect(exhaustive(serving(["a", "b"]), [property], { sample: true }).verdict).toBe("holds")
  const { violation } = exhaustive(serving(["a"]), [property])
  expect(violation?.where).toEqual({ member: "b", waitingSinceStep: 1 })
  expect(checkLeadsToRun(serving(["a"]), servedAmong(["a"]), { steps: violation?.steps ?? [], loop: [] })).toBeNull()
})

test("an exemption keeps the members apart", () => {
  const property = unless(servedAmong(["a", "b"]), () => false)
  expect(exhaustive(serving(["a", "b"]), [property]).verdict).toBe("holds")
  expect(exhaustive(serving(["a"]), [property]).violation?.where).toMatchObject({ member: "b" })
})

test("a member that never waits makes it unreached", () => {
  const { verdict, properties } = exhaustive(serving(["a", "b"]), [servedAmong(["a", "B"])])
  expect([verdict, properties[0]?.where]).toEqual(["unreached", { member: "B" }])
})

test("no members are an error", () => {
  expect(() => exhaustive(serving(["a"]), [servedAmong([])])).toThrow("each is empty")
})
