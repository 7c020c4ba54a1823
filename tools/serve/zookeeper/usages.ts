import { commonUsages, type FaultCommandUsage } from "../faults/usages.ts"
import type { EnsembleFaults } from "./types.ts"

/** The faults of an ensemble as commands. The help reads them without loading a server. */
export const ensembleUsages: Readonly<Record<keyof EnsembleFaults, FaultCommandUsage>> = {
  crash: ["crash [SERVER]", "kill a server (default: the leader)"],
  restart: ["restart SERVER", "restart the server"],
  isolate: ["isolate [SERVER]", "disconnect a server from all other servers (default: the leader)"],
  cut: ["partition-network SERVER SERVER", "disconnect two servers from each other (alias: cut)"],
  silence: ["silence [SESSION]", "let nothing pass between a client and the servers (default: all clients)"],
  disconnect: ["disconnect [SESSION]", "close a client's connection, and keep its session"],
  expireSession: ["expire-session [SESSION]", "expire a session, which deletes its ephemeral nodes"],
  heal: ["heal", "end all network partitions and all silence"],
  ...commonUsages,
}
