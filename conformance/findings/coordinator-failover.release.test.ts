import { describe, test } from "vitest"
import { historyOf, judgeHistory } from "../../src/index.ts"
import { tornTransaction } from "./torn-transaction.ts"
import { unlistedPartition } from "./unlisted-partition.ts"

const release = "kafka-4.4.0"

// A run mostly waits for servers, so its control runs beside it.
describe.each([
  {
    name: "torn-transaction",
    finding: tornTransaction,
    broken: "one-outcome",
    sign: "it sends the markers",
    read: "o1",
  },
  {
    name: "unlisted-partition",
    finding: unlistedPartition,
    broken: "acknowledged-records-survive",
    sign: "it confirms",
    read: "p1",
  },
])("$name", ({ finding, broken, sign, read }) => {
  async function run(isControl: boolean) {
    const rows: string[] = []
    const { isViolated, history } = await finding.reproduce({ release, isControl, say: (row) => rows.push(row) })
    const { violation } = judgeHistory(historyOf(history.lines))
    return { isViolated, property: violation?.property, table: rows.join("\n"), last: rows.at(-1)?.split("  ")[0] }
  }

  test.concurrent("real Kafka shows one of the two records of a transaction", async ({ expect }) => {
    expect(await run(false)).toEqual({
      isViolated: true,
      property: broken,
      table: expect.stringContaining(sign),
      last: `read_committed returns ${read}`,
    })
  })

  test.concurrent("it shows both if broker 3 catches up, although broker 2 acted as early", async ({ expect }) => {
    expect(await run(true)).toEqual({
      isViolated: false,
      property: undefined,
      table: expect.stringContaining(sign),
      last: "read_committed returns o1 and p1",
    })
  })
})
