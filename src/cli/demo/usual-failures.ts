import { rollingRestart, someFail } from "../../commands/survive/failures.ts"
import { understand } from "../../commands/survive/interpret/understand.ts"
import { kindsOf } from "../../commands/survive/kinds.ts"
import { rowOf } from "../../commands/survive/rows.ts"
import { wrapped } from "../../support/text.ts"
import type { Io } from "../io.ts"
import { failureTable } from "../survive/table.ts"

/** What the default cluster does after the failures that happen most. */
export function usualFailures(io: Io): readonly string[] {
  const failures = [someFail("broker", 1), someFail("broker", 2), someFail("zookeeper", 1), rollingRestart]
  const rows = understand([], {}).flatMap(({ layout }) =>
    kindsOf(layout.topics).flatMap((kind) => failures.map((failure) => rowOf(layout, kind, failure))),
  )
  const why =
    "A write with acks=all needs two live replicas, because min.insync.replicas=2. A new topic needs a broker for each replica."
  return [...failureTable(rows, 3, { ...io, width: io.width - 2 }), ...wrapped(why, io.width - 2)]
}
