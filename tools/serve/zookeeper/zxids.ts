import { counterOf, epochOf, type Zxid, zxid } from "../../../src/model/zookeeper/data/zxid.ts"
import { hex } from "../../wire/zookeeper/responses.ts"

/* On the wire, the epoch is the upper half of a zxid. A session's id is the zxid that opened it. */

export const toWire = (of: Zxid): number => epochOf(of) * 2 ** 32 + counterOf(of)

export const fromWire = (of: number): Zxid => zxid(Math.floor(of / 2 ** 32), of % 2 ** 32)

export const formatZxid = (of: Zxid): string => hex(toWire(of))
