import { choice } from "../../choice.ts"

/** How a change of the ISR is stored in ZooKeeper. */
export const isrBehaviour = {
  isrChange: choice(
    { alterPartition: "current", zooKeeper: "older" },
    "How a leader changes the ISR. `alterPartition`: it sends an AlterPartition request to the controller. `zooKeeper`: it writes the partition's state to ZooKeeper itself, and leaves a notification for the controller.",
  ),
  alterPartitionAhead: choice(
    { notController: "current", authoritative: "wrong", written: "older" },
    "How a controller responds to an AlterPartition request with newer epochs than it knows. `notController`: with NOT_CONTROLLER, since a later controller must exist. `authoritative`: as if its own state were the newest (only before the release of 3.3). `written`: it writes to ZooKeeper, which may reject.",
  ),
  alterPartitionBehind: choice(
    { recognized: "current", refused: "wrong" },
    "How a controller responds to an AlterPartition request for the ISR that is stored already, if the leader does not know its version. `recognized`: with success. `refused`: with INVALID_UPDATE_VERSION (only before the release of 3.3, KAFKA-14144).",
  ),
  alterPartitionConflict: choice(
    { refused: "current", comparedAgain: "unreleased" },
    "What a controller does if ZooKeeper rejects its write because the state has another version, as after a write whose response was lost. `refused`: it returns INVALID_UPDATE_VERSION. The leader then waits for a new leader epoch, which may never come. `comparedAgain`: it reads the state and handles the request again, as no release does.",
  ),
  alterPartitionUnknown: choice(
    { refused: "current", epochChecked: "unreleased" },
    "What a controller does with an AlterPartition request for a topic or partition that it does not know. `refused`: it rejects the request, even if a later controller has created the partition. `epochChecked`: it first checks its epoch in ZooKeeper, and resigns if it is deposed, as no release does.",
  ),
  alterPartitionError: choice(
    { retried: "current", reverted: "older", stuck: "older" },
    "What a leader does after an unexpected error for its ISR change. `retried`: it sends the request again. `reverted`: it returns to the committed ISR (3.1 and 3.2.0). `stuck`: the change stays pending until the next leader epoch (2.7 to 3.0, KAFKA-14010).",
  ),
  isrWriteConflict: choice(
    { compared: "current", skipped: "older" },
    "What a leader that writes the ISR itself does if ZooKeeper rejects the write because of a version mismatch. `compared`: it reads the state, which may be its own earlier write. `skipped`: it keeps the version that it knows, so all later writes fail too (before KAFKA-1382).",
  ),
  isrWriteInNewSession: choice(
    { repeated: "current", forgotten: "older" },
    "What a leader that writes the ISR itself does if its session ends before a write gets its response. `repeated`: it writes again. `forgotten`: it gives up, so if ZooKeeper has made that write, later ones can be rejected forever (1.1 to 2.6).",
  ),
  isrWriteLock: choice(
    { released: "current", held: "older" },
    "What a leader that writes the ISR itself does for clients of the partition until ZooKeeper responds. `released`: it serves them. `held`: it does not, so without ZooKeeper the partition stops (before 2.7, KAFKA-8836).",
  ),
  isrWrite: choice(
    { conditional: "current", unconditional: "wrong" },
    "How a leader that writes the ISR itself does so. `conditional`: only if the state has the version that it knows. `unconditional`: it overwrites any state (before KAFKA-428).",
  ),
}
