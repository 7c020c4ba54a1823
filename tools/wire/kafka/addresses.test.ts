import { expect, test } from "vitest"
import { formatAddress, parseUrl } from "../url.ts"
import { resolveAddresses } from "./addresses.ts"

const at = (list: string) => parseUrl(`kafka://${list}`).addresses

test.each([
  ["a:1,b:1", "b:1,A:1", false, "A:1,b:1", ""],
  ["localhost:1,localhost:2", "127.0.0.1:1,[::1]:2", false, "127.0.0.1:1,[::1]:2", ""],
  ["kafka:9092", "localhost:19092", false, "localhost:19092", ""],
  ["a:1,b:2", "localhost:2,localhost:1", false, "localhost:1,localhost:2", ""],
  ["a:1,b:1", "localhost:1", false, "", "a:1,b:1"],
  ["a:1,b:2", "a:1", false, "a:1", "b:2"],
  ["a:1,b:2", "a:1", true, "a:1,b:2", ""],
])("brokers that advertise %s, with the URL %s and advertised addresses allowed: %s", (all, url, allow, used, left) => {
  const brokers = at(all).map((address, nodeId) => ({ ...address, nodeId }))
  const { addresses, missing } = resolveAddresses(brokers, at(url), allow)
  expect([[...addresses.values()].map(formatAddress).join(), missing.map(formatAddress).join()]).toEqual([used, left])
})
