// For runs in which broker 2 has several log directories, and one of them fails.
import { existsSync, renameSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import type { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import { type PartitionColumn, PartitionObserver } from "./partition-view.ts"

/** The log directories of broker 2, in its folder. Its metadata log has a third one. */
export const disks = ["disk-a", "disk-b"]

/** Twice `log.dir.failure.timeout.ms`, after which a broker stops if it could not report a failed directory. */
export const watchSeconds = 60

/** What the controller logs when a broker has reported a failed directory. */
export const failureReport = /Directories .* in broker 2 marked offline/

/** Options of a fixture that shows no log files, because those of broker 2 become unreadable. It shows the servers' lines that match. */
export function observeDisks(lines: RegExp) {
  class DiskObserver extends PartitionObserver {
    protected override titles = () => []
    protected override logs = async () => []
    protected override about = () => new RegExp(`${lines.source}|${failureReport.source}`)
  }
  return {
    columns: ["leader", "replicas", "ISR"],
    createView: (cluster: RealKafkaCluster, columns: readonly PartitionColumn[]) =>
      new DiskObserver(cluster, "orders", columns),
  } as const
}

/** Puts a file in place of the log directory, so that the broker's next checkpoint fails. */
export function failDisk({ processes }: RealKafkaCluster, partition: string): void {
  const disk = disks.map((name) => join(processes.home("2"), name)).find((path) => existsSync(join(path, partition)))
  if (disk === undefined) throw new Error(`Broker 2 has no replica of ${partition}.`)
  renameSync(disk, `${disk}-failed`)
  writeFileSync(disk, "")
}
