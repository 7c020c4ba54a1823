/** The number of a transaction: the leader's epoch, and a counter that starts at 1 in each epoch. */
export type Zxid = number

/** The number of counters in an epoch (2^32 in ZooKeeper). A zxid of 2000013 reads as transaction 13 of epoch 2. */
const countersPerEpoch = 1_000_000

export const zxid = (epoch: number, counter: number): Zxid => epoch * countersPerEpoch + counter

export const epochOf = (of: Zxid): number => Math.floor(of / countersPerEpoch)

export const counterOf = (of: Zxid): number => of % countersPerEpoch
