import { sameData } from "../../../src/engine/data.ts"
import { alwaysForEach } from "../../../src/engine/index.ts"
import { brokerIn, type Kip966BrokerId, type Kip966State } from "../../../src/model/published/kip-966/index.ts"
import { type IdPair, unorderedPairs } from "../pairs.ts"
import { brokersOf, isCurrentLeader } from "./brokers.ts"
import { committedRecord, consumedRecord, metadataChange } from "./situations.ts"

/** With one value there is nothing to compare, because all records have it. */
export const logMatching = alwaysForEach<Kip966State, IdPair>({
  name: "LogMatchingProperty",
  exercisedBy: committedRecord,
  says: "Two brokers have the same values up to the last record that both know to be committed",
  cites: ["published.kip-966-log-matching"],
  each: (state) => unorderedPairs(brokersOf(state)),
  broken(state, { one, other }) {
    const a = brokerIn(state, one)
    const b = brokerIn(state, other)
    const committed = Math.min(a.hwm, b.hwm) - 1
    const index = a.log
      .slice(0, committed)
      .findIndex(({ value }, at) => b.log[at] !== undefined && b.log[at].value !== value)
    if (index < 0) return null
    return { brokers: [one, other], offset: index + 1, values: [a.log[index]?.value, b.log[index]?.value] }
  },
})

export const metadataLogMatching = alwaysForEach<Kip966State, Kip966BrokerId>({
  name: "MetadataLogMatchingProperty",
  exercisedBy: metadataChange,
  says: "Every broker's metadata log is a prefix of the controller's",
  cites: ["published.kip-966-metadata-log-matching"],
  each: brokersOf,
  broken(state, broker) {
    const { metadataLog } = brokerIn(state, broker)
    const index = metadataLog.findIndex((record, at) => {
      const own = state.metadataLog[at]
      return own !== undefined && !sameData(own, record)
    })
    return index < 0 ? null : { broker, offset: index + 1 }
  },
})

export const consistentRead = alwaysForEach<Kip966State, Kip966BrokerId>({
  name: "ConsistentReadProperty",
  exercisedBy: consumedRecord,
  says: "The current leader has every record that a consumer has read, at the same offset",
  cites: ["published.kip-966-consistent-read"],
  each: brokersOf,
  broken(state, leader) {
    if (!isCurrentLeader(state, leader)) return null
    const { log } = brokerIn(state, leader)
    const read = state.seen.consumed.find(({ epoch, value }, at) => log[at]?.epoch !== epoch || log[at].value !== value)
    return read === undefined ? null : { leader, offset: read.offset, read: read.value }
  },
})
