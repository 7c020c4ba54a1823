import { expect, test } from "vitest"
import { formatRequest, MessageText, readExactOutputs } from "./exact-json.ts"

type Outputs = readonly { readonly epoch: number; readonly sent: readonly { readonly message: unknown }[] }[]

const read = (output: string): Outputs => {
  const line = `{"id":1,"result":[null,${output}]}`
  return readExactOutputs(line, JSON.parse(line).result, (text) => new MessageText(text)) as Outputs
}

function sendBack(output: string): string {
  const steps = read(output)[1]?.sent.map(({ message }) => ({ op: "receive", message }))
  return formatRequest({ id: 2, steps })
}

test.each([
  "7",
  "14841639068965170001",
  "9007199254740993",
  "1.0",
  "1e3",
  "-0",
  "null",
  '"\\u00e9\\/,}\\"\\\\"',
  '{"b":1,"2":[-0.10,{"message":1E400}],"1":"]"}',
  '{"a": 1, "a": 2, "__proto__": 3}',
])("the message %s comes back exactly", (message) => {
  const step = `{"op":"receive","message":${message}}`
  for (const key of ['"message":', '"message" : ', '"m\\u0065ssage":'])
    expect(
      sendBack(`{"sent":[{${key}${message} ,"label":"message"},{"label":"\\"message\\":",${key}${message}}]}`),
    ).toBe(`{"id":2,"steps":[${step},${step}]}`)
})

test("a line with small numbers is not parsed again", () => {
  const parsed = {}
  const line = '{"id":1,"result":[{"epoch":2,"sent":[{"message": 12, "to":1},{"message":0}]}]}'
  expect(readExactOutputs(line, parsed, (text) => new MessageText(text))).toBe(parsed)
})

test.each(["9007199254740993", "-9007199254740992", "1e30", "1.00000000000000001"])(
  "the epoch %s is refused",
  (epoch) => {
    expect(() => read(`{"epoch":${epoch}}`)).toThrow(`epoch has the number ${epoch}, which would be rounded`)
  },
)

test.each(["9007199254740991", "1e3", "2.000000000000000000"])("the epoch %s is read", (epoch) => {
  expect(read(`{"text":"12345678901234567890","epoch":${epoch}}`)[1]?.epoch).toBe(Number(epoch))
})
