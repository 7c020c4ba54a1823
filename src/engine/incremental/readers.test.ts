import { expect, test } from "vitest"
import { ReadTracker } from "./readers.ts"

function runStale(readers: ReadTracker, from: number, end: number, read?: (reader: number) => void): readonly number[] {
  const ran: number[] = []
  for (let reader = readers.startNext(from, end); reader !== -1; reader = readers.startNext(reader + 1, end)) {
    ran.push(reader)
    read?.(reader)
  }
  return ran
}

test("each reader of a range runs once at first, and its neighbours still have to", () => {
  const readers = new ReadTracker(64)
  expect(runStale(readers, 30, 34)).toEqual([30, 31, 32, 33])
  expect(runStale(readers, 29, 35)).toEqual([29, 34])
})

test("a reader that no longer reads a component does not run for it", () => {
  const readers = new ReadTracker(2)
  const component = readers.addComponent()
  runStale(readers, 0, 2, () => readers.recordRead(component))
  readers.markChanged(component)
  runStale(readers, 0, 2, (reader) => reader === 1 && readers.recordRead(component))
  readers.markChanged(component)
  expect(runStale(readers, 0, 2)).toEqual([1])
})

test("a change marks only the readers of its component, also after more components were added", () => {
  const readers = new ReadTracker(130)
  const changed = readers.addComponent()
  const other = readers.addComponent()
  const concerned = [0, 31, 32, 127, 129]
  runStale(readers, 0, 130, (reader) => readers.recordRead(concerned.includes(reader) ? changed : other))
  for (let count = 0; count < 20; count += 1) readers.markChanged(readers.addComponent())
  readers.markChanged(changed)
  expect(runStale(readers, 0, 130)).toEqual(concerned)
})
