import { closeSync, openSync, readSync } from "node:fs"
import { StringDecoder } from "node:string_decoder"

/**
 * The least that a checker of a Kafka history must do: parse each line once, and keep the log. It knows one partition, unique
 * values and clean elections, and it checks no field. It is a measure of speed, and no judge.
 */
interface Event {
  readonly process: string
  readonly type: string
  readonly op?: number
  readonly value: string
  readonly offset: number
  readonly records?: readonly (readonly [number, string])[]
  readonly final?: boolean
}

const log: string[] = []
/** The records without an offset so far, each with the length of the log when it was sent. */
const unplaced = new Map<string, number>()
const open = new Map<string, Event>()
let isRight = true

function place(offset: number, value: string): void {
  if (log[offset] === value) return
  isRight &&= log[offset] === undefined && offset >= (unplaced.get(value) ?? Number.POSITIVE_INFINITY)
  unplaced.delete(value)
  log[offset] = value
}

function add(event: Event): void {
  const id = `${event.process} ${event.op}`
  if (event.type === "invoke") {
    open.set(id, event)
    if (event.value !== undefined) unplaced.set(event.value, log.length)
    return
  }
  const request = open.get(id)
  open.delete(id)
  if (request === undefined || event.type !== "ok") return
  if (event.records === undefined) place(event.offset, request.value)
  else for (const [offset, value] of event.records) place(offset, value)
  if (request.final === true) isRight &&= request.offset + (event.records?.length ?? 0) >= log.length
}

const file = openSync(process.argv[2] ?? "", "r")
const bytes = Buffer.alloc(2 ** 16)
const decoder = new StringDecoder()
let rest = ""
for (let count = readSync(file, bytes); count > 0; count = readSync(file, bytes)) {
  const lines = (rest + decoder.write(bytes.subarray(0, count))).split("\n")
  rest = lines.pop() ?? ""
  for (const line of lines) add(JSON.parse(line) as Event)
}
closeSync(file)
console.log(isRight ? "passed:" : "violated:", process.argv[2])
