/**
 * A step adapter for the unmodified {@link org.apache.kafka.raft.KafkaRaftClient}. It is in Kafka's package, because the
 * constructor that takes a message queue and a random generator is package-private.
 *
 * <p>Everything runs in one thread. Nothing reads the real time, opens a socket or writes a file.
 */
package org.apache.kafka.raft;
