package org.apache.zookeeper.server.quorum;

/** ZooKeeper cannot do what a call stands for. That is a difference, and no fault of the comparison. */
final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    private Refusal(String reason) {
        super(reason);
    }

    static void unless(boolean isPossible, String reason) {
        if (!isPossible) {
            throw new Refusal(reason);
        }
    }
}
