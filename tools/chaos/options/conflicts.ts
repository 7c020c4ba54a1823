import { groupBy } from "../../../src/support/collections.ts"
import { QuorateError } from "../../../src/support/errors.ts"
import { OptionError } from "../../../src/support/option-error.ts"
import type { TemplateOptions } from "./placeholders.ts"
import { findSimilarPlaceholder, listCommandWords, mentions, namesInBraces, proxyNames } from "./placeholders.ts"
import type { ChaosSetup } from "./resolved.ts"

/* Finds options that are valid one by one, but contradict each other or could have no effect. */

type OptionName = keyof ChaosSetup | "command" | "leading" | "elected" | "revoked"
type Conflicts = Iterable<readonly [option: OptionName, says: string]>

/**
 * An error about an option of the library. The command line reports it under the flag's name, or at its line in the
 * config file.
 */
export const optionError = (option: OptionName, message: string): QuorateError => new OptionError(option, message)

/** Throws if options contradict each other, or if one of them could have no effect. */
export function rejectConflicts(setup: ChaosSetup): void {
  if (setup.input.length + setup.output.length === 0 && !setup.load)
    throw new QuorateError("USAGE", "expected the input topic, the output topic, or both")
  const [first] = [findInputConflicts, findCheckConflicts, findFunctionConflicts, findProxyConflicts].flatMap(
    (find) => [...find(setup)],
  )
  if (first) throw optionError(...first)
}

function findDuplicate<T>(values: readonly T[]): T | undefined {
  return [...groupBy(values, (one) => one)].find(([one, same]) => one !== undefined && same.length > 1)?.[0]
}

function* findInputConflicts({ input, output, deadLetter, records, load }: ChaosSetup): Conflicts {
  for (const topic of input) {
    if (output.includes(topic)) yield ["output", `${topic} cannot be both the input and an output`]
    if (deadLetter.includes(topic)) yield ["deadLetter", `${topic} cannot be both the input and a dead-letter topic`]
  }
  if (!records) return
  if (load) yield ["records", "cannot be combined with load, which supplies the input itself"]
  if (input.length === 0) yield ["records", "expected an input topic to write them to"]
  const stray = records.find(({ topic }) => topic && !input.includes(topic))
  if (stray) yield ["records", `${stray.topic} is not an input topic. Add it to input`]
  const id = findDuplicate(records.map((record) => record.id))
  if (id) yield ["records", `the id ${id} appears twice. Make the ids unique, or leave them out`]
}

function* findCheckConflicts(setup: ChaosSetup): Conflicts {
  const { expect, input, output, load, results, processed } = setup
  const needsBaseline = "has no effect unless expect is baseline"
  if (expect !== "baseline" && setup.ignore.length > 0) yield ["ignore", needsBaseline]
  if (expect !== "baseline" && setup.allowOvercount) yield ["allowOvercount", needsBaseline]
  if (expect === "baseline" && input.length === 0 && !load)
    yield ["expect", "baseline needs input or load, so that each run gets the same inputs"]
  if (expect === "each-output" && output.length === 0 && !results && !processed)
    yield ["expect", "each-output needs output, results or processed"]
  if (setup.deadLetter.length > 0 && input.length === 0 && !load) yield ["deadLetter", "needs input or load"]
  if (setup.idField && setup.match) yield ["idField", "cannot be combined with match, which finds the id itself"]
}

function* findFunctionConflicts({ application, port, processed, ready }: ChaosSetup): Conflicts {
  if (typeof application !== "function") return
  if (port) yield ["port", "only for a command. A function receives the brokers in its argument"]
  if (ready) yield ["ready", "only for a command, because a function has no log"]
  if (processed) yield ["processed", "only for a command. A function calls processed() on its argument"]
}

/** `explainMissing` says why a placeholder has no value in this check. */
export function* findPlaceholderConflicts(
  setup: TemplateOptions,
  explainMissing: (name: string) => string | false,
): Conflicts {
  const texts = { ...setup, command: listCommandWords(setup).join(" "), env: Object.values(setup.env).join(" ") }
  for (const option of ["command", "env", "beforeRun", "load", "results"] as const)
    for (const name of namesInBraces(texts[option])) {
      const meant = findSimilarPlaceholder(name)
      const orEscape = `To pass it on as it is, write {{${name}}}`
      if (meant === name && explainMissing(name)) yield [option, `{${name}} ${explainMissing(name)}. ${orEscape}`]
      // A command may have templates of its own, and words such as {part} resemble a short name by chance.
      if (meant && meant !== name && (option === "env" || meant.length > 4))
        yield [option, `{${name}} is not a placeholder; did you mean {${meant}}? ${orEscape}`]
    }
}

function* findProxyConflicts(setup: ChaosSetup): Conflicts {
  const proxies = setup.proxy.flatMap((_, index) => proxyNames(index))
  yield* findPlaceholderConflicts(
    setup,
    (name) =>
      name.startsWith("proxy") &&
      !proxies.includes(name) &&
      "has no proxy. Add the dependency's HOST:PORT to the option proxy",
  )
  const text = [...listCommandWords(setup), ...Object.values(setup.env)].join(" ")
  for (const [index, { listenPort, host, port }] of setup.proxy.entries()) {
    const [address, , portName] = proxyNames(index)
    if (!listenPort && !mentions(text, address, portName))
      yield [
        "proxy",
        `the application is not told the address of the proxy for ${host}:${port}. Use {${address}} or {${portName}} in env or in the command, or write LISTENPORT:HOST:PORT`,
      ]
  }
  const port = findDuplicate([setup.port, setup.servicePort, ...setup.proxy.map(({ listenPort }) => listenPort)])
  if (port) yield [port === setup.servicePort ? "servicePort" : "proxy", `port ${port} is used twice`]
}
