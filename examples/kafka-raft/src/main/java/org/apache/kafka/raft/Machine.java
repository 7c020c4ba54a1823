package org.apache.kafka.raft;

import java.util.Random;

/** What outlives a crash of a node. {@code random} gives the seed of each start. */
record Machine(Disk disk, ManualClock clock, Random random) {}
