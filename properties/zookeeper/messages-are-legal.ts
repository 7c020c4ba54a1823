import { always } from "../../src/engine/property.ts"
import type { ZooKeeperState } from "../../src/model/zookeeper/index.ts"
import { quorumMessage } from "./situations.ts"

/**
 * When such a message arrives, ZooKeeper logs an error, closes the connection or exits. No data is lost, but no server
 * can join.
 */
export const messagesAreLegal = always<ZooKeeperState>({
  name: "messages-are-legal",
  exercisedBy: quorumMessage,
  says: "No server receives a message that does not fit its state, such as a commit without a proposal or an early acknowledgement",
  cites: ["zookeeper.synchronising", "zookeeper.new-leader", "zookeeper.commit-order", "network.fifo"],
  broken: ({ history }) => {
    const found = history.quorum.illegal[0]
    return found === undefined ? null : { ...found }
  },
})
