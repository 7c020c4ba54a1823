package org.apache.kafka.raft;

/** Kafka does not do what a call asks for. That is a difference from the model. */
final class Refusal extends Error {
    private static final long serialVersionUID = 1;

    Refusal(String message) {
        super(message, null, false, false);
    }
}
