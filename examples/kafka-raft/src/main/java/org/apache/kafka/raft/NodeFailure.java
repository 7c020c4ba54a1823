package org.apache.kafka.raft;

import java.util.Arrays;

/** Kafka has thrown an exception that ends a real controller. The message names the method that threw it. */
final class NodeFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    NodeFailure(Throwable cause) {
        super(origin(cause) + ": " + (cause.getMessage() == null ? cause : cause.getMessage()), cause);
    }

    private static String origin(Throwable cause) {
        return Arrays.stream(cause.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith("org.apache.kafka."))
                .findFirst()
                .map(frame -> frame.getClassName().replaceFirst(".*\\.", "") + "." + frame.getMethodName())
                .orElse(cause.getClass().getSimpleName());
    }
}
