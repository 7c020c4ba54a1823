import { expect, test } from "vitest"
import { findShownClient } from "./focus.ts"

test("a story follows a Kafka client, and takes no broker for one", () => {
  const wheres = [{ client: 2 }, { client: "client2" }, { client: "broker1" }, {}]
  expect(wheres.map(findShownClient)).toEqual(["client2", "client2", undefined, undefined])
})
