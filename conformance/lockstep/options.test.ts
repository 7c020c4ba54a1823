import { expect, test } from "vitest"
import { parseOptions } from "./options.ts"

test.each([
  ["", "npm run lockstep -- record RELEASE"],
  ["record kafka-4.4.0 kafka-3.9.1", "npm run lockstep -- record RELEASE"],
  ["record kafka-4.4.0 --mode zk", "--mode: expected kraft or zookeeper, found zk"],
  ["record kafka-4.4.0 --minutes 1e3", "--minutes: expected a whole number from 1 to 10000, found 1e3"],
  ["record kafka-4.4.0 --topics 0", "--topics: expected a whole number from 1 to 500, found 0"],
])("`%s` is refused", (line, message) => {
  expect(() => parseOptions(line.split(" "))).toThrow(message)
})
