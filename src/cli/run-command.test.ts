import { expect, test } from "vitest"
import { type ErrorDetails, QuorateError } from "../support/errors.ts"
import type { Io } from "./io.ts"
import { runCommand } from "./run-command.ts"

function printError(message: string, details: ErrorDetails): readonly string[] {
  const lines: string[] = []
  const io: Partial<Io> = { program: "quorate", status() {}, err: (line) => lines.push(line) }
  runCommand([], io as Io, { name: "replay" }, () => {
    throw new QuorateError("BAD_TRACE", message, { details })
  })
  return lines
}

test("general advice follows an error unless that has a next step, whatever its words", () => {
  expect(printError("Load your code first", { hasNextStep: true })).toEqual(["Load your code first"])
  expect(printError("found the action --module x", {})[1]).toContain("Fix it and try again")
})
