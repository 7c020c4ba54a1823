package org.apache.kafka.raft;

/** A fault of the adapter or of its input, and not of Kafka. It is an Error so that Kafka's code does not catch it. */
final class AdapterFault extends Error {
    private static final long serialVersionUID = 1;

    AdapterFault(String message) {
        super(message);
    }

    AdapterFault(String message, Throwable cause) {
        super(message + ": " + cause, cause);
    }
}
