import type { RecordedFindingResult, ReproducibleFinding } from "./finding.ts"
import { until } from "./fixture.ts"
import { TwoBrokerTransaction } from "./missing-marker.ts"

/** KAFKA-20734: the coordinator takes a partition that has no leader for deleted, and completes the transaction without its marker. */
export const offlinePartition: ReproducibleFinding<RecordedFindingResult> = {
  says: "Real Kafka completes a commit without the marker of a partition that has no leader, and later aborts the record.",
  control: "the same steps, but the commit comes when broker 2 is back, and both records are visible",
  releases: ["kafka-4.4.0", "kafka-4.0.0"],
  reproduce: (attempt) =>
    TwoBrokerTransaction.run(attempt, async (transaction, fixture) => {
      await transaction.stopBroker(2)
      await until("orders to have no leader", async () => (await transaction.view.leaderOf("orders")) === -1)
      if (!attempt.isControl) await transaction.commit()
      fixture.cluster.restart(2)
      await transaction.waitUntilOnline("orders")
      await fixture.show("start broker 2")
      if (attempt.isControl) await transaction.commit()
      await transaction.waitForStatus("CompleteCommit")
    }),
}
