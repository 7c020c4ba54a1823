import type { EnsembleListener, EnsembleStatus, ServedEnsemble, Undo } from "../../../serve/index.ts"

/** What a run needs of a ZooKeeper ensemble. Its own addresses are for the user's commands. */
export interface ChaosEnsemble
  extends Pick<ServedEnsemble, "servers" | "connectString" | "watch" | "watchContainers" | "stop"> {
  /** Opens ports for one instance, so that its requests and sessions carry this name. */
  listen(instance: string): Promise<Omit<EnsembleListener, "url">>
  /** The role of each server, from server 1 on. */
  roles(): readonly EnsembleStatus["servers"][number][]
  sessions(): EnsembleStatus["sessions"]
  crash(server: number): Undo
  isolate(server: number): Undo
  /** Closes and cuts all connections between real servers, which ends their quorum at once. */
  breakLinks?(): Undo
  silence(instance: string): Undo
  disconnect(instance: string): void
  /** Runs the check for empty containers, or waits for it. */
  checkContainers(): void | Promise<void>
  /** Skips the rest of the timeout of each session of an instance. Real servers cannot. */
  expireSession?(instance: string): void
  /** Waits until real servers have recovered from a fault, and returns whether they have. */
  untilServing?(): Promise<boolean>
  /** The instance that has deleted an ephemeral node. On real servers, a node is gone before the response says so. */
  findDeleter?(path: string): string | undefined
}
