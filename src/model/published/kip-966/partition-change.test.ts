import { expect, test } from "vitest"
import { listElectable, nextElr } from "./partition-change.ts"

const unfenced = [1, 2, 3]

test("a leader in the ISR stays, and a fenced one is replaced by any other member", () => {
  expect(listElectable({ leader: 1 }, { isr: [1, 2], elr: [], unfenced })).toEqual([null])
  expect(listElectable({ leader: 1 }, { isr: [2, 3], elr: [], unfenced: [2, 3] })).toEqual([2, 3])
})

test("without an ISR, only unfenced members of the ELR can be elected", () => {
  expect(listElectable({ leader: 1 }, { isr: [], elr: [1, 2, 3], unfenced: [2, 3] })).toEqual([2, 3])
  expect(listElectable({ leader: null }, { isr: [], elr: [1], unfenced: [2, 3] })).toEqual([null])
})

test("replicas join the ELR only while the ISR is too small", () => {
  const partition = { isr: [1, 2, 3], elr: [] }
  expect(nextElr(partition, [1, 2], [1, 2, 3], { minIsr: 2 })).toEqual([])
  expect(nextElr(partition, [1], [1, 2, 3], { minIsr: 2 })).toEqual([2, 3])
  expect(nextElr(partition, [1], [1, 2], { minIsr: 2 })).toEqual([2])
})
