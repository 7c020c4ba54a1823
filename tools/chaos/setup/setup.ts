import { QuorateError } from "../../../src/support/errors.ts"
import { checkOptions } from "../../../src/support/validate.ts"
import { applicationProperties, propertyNames } from "../catalogue.ts"
import { cleanFaults, kafkaFaults, resolveFaultKinds } from "../faults/table.ts"
import { optionError, rejectConflicts } from "../options/conflicts.ts"
import { escapeInlineCode } from "../options/placeholders.ts"
import type { ChaosSetup } from "../options/resolved.ts"
import type { ChaosOptions } from "../options/types.ts"
import type { Application, FaultKind } from "../types.ts"
import { optionsSchema } from "./schema.ts"

/* Turns the user's options for Kafka into a `ChaosSetup`. */

/** Checks the options before anything starts, and fills in the defaults. */
export function createSetup(application: Application, options: ChaosOptions, platform = process.platform): ChaosSetup {
  const isCommand = typeof application !== "function"
  checkOptions(optionsSchema, options)
  const proxy = toList(options.proxy).map(parseProxy)
  const hasFixedPort = options.port || options.servicePort || proxy.some(({ listenPort }) => listenPort)
  if (hasFixedPort && (options.parallel ?? 1) > 1)
    throw optionError("parallel", "a fixed port allows only one run at a time. Leave out the port or parallel")
  const setup: ChaosSetup = {
    ...options,
    ...resolveChecks(options),
    ...resolveFaults(options, isCommand && platform === "win32"),
    cleanKinds: cleanFaults,
    application: parseApplication(application),
    plan: options.plan,
    input: toList(options.input),
    output: toList(options.output),
    deadLetter: toList(options.deadLetter),
    ignore: toList(options.ignore),
    restart: options.restart ?? "on-failure",
    env: options.env ?? {},
    processed: parsePattern("processed", options.processed),
    ready: parsePattern("ready", options.ready),
    // The default of librdkafka. That of the Java client is 120 s.
    deliveryTimeout: options.deliveryTimeout ?? 300,
    proxy,
    givenOptions: Object.entries(options)
      .filter(([, value]) => value !== undefined)
      .map(([name]) => name),
    slow: options.slow ?? 3,
    outage: options.outage ?? 3,
    timeout: options.timeout ?? 30,
    startTimeout: options.startTimeout ?? 120,
    parallel: hasFixedPort ? 1 : options.parallel,
  }
  rejectConflicts(setup)
  return setup
}

/** Checks a command, and protects its inline code from placeholders. */
export function parseApplication<Start extends (context: never) => unknown>(
  given: readonly string[] | Start,
): readonly string[] | Start {
  if (typeof given === "function") return given
  if (Array.isArray(given) && given[0]) return escapeInlineCode(given.map(String))
  throw new QuorateError(
    "USAGE",
    "expected a function that starts the application, or its command as an array of strings",
  )
}

const toList = (given: string | readonly string[] = []): readonly string[] => [...new Set([given].flat())]

/** Expecting the baseline and checking `same-as-baseline` imply each other. */
function resolveChecks({
  expect,
  properties = [],
  skipProperties = [],
}: ChaosOptions): Pick<ChaosSetup, "expect" | "properties"> {
  const named = [...properties, ...(expect === "baseline" ? ["same-as-baseline"] : [])]
  const hasBaseline = named.includes("same-as-baseline")
  if (hasBaseline && expect && expect !== "baseline")
    throw optionError("expect", `the property same-as-baseline needs baseline, found ${expect}`)
  const both = skipProperties.find((one) => named.includes(one))
  if (both) throw optionError("skipProperties", `the property ${both} is both requested and skipped`)
  const enabled = propertyNames.filter((one) => applicationProperties[one].enabled === "always" || named.includes(one))
  return {
    expect: hasBaseline ? "baseline" : expect,
    properties: enabled.filter((one) => !skipProperties.includes(one)),
  }
}

function resolveFaults(options: ChaosOptions, lacksSignals: boolean): Pick<ChaosSetup, "kinds" | "requested"> {
  const { plan, faults = ["default"], skipFaults = [], proxy } = options
  const named = plan?.map(({ kind }) => kind) ?? faults
  function explainInapplicable(kind: FaultKind): string | undefined {
    if (!plan && resolveFaultKinds(skipFaults).includes(kind)) return "is both requested and skipped"
    if (kafkaFaults[kind].trigger === "dependency" && toList(proxy).length === 0) return "needs the option proxy"
    // A kill in place of a graceful shutdown would blame a correct application.
    const { needsSignal } = kafkaFaults[kind]
    return lacksSignals && needsSignal ? "needs SIGTERM, which Windows lacks. Leave it out, or use WSL" : undefined
  }
  const requested = named.filter((name) => name !== "default")
  for (const name of requested) {
    const obstacle = explainInapplicable(name)
    if (obstacle) throw optionError(plan ? "plan" : "faults", `the fault ${name} ${obstacle}`)
  }
  const kinds = resolveFaultKinds(named).filter((kind) => !explainInapplicable(kind))
  if (!plan && kinds.length === 0) throw optionError("skipFaults", "no fault is left to inject")
  return { kinds, requested: resolveFaultKinds(requested) }
}

function parseProxy(text: string): ChaosSetup["proxy"][number] {
  const [, listenPort, name, ipv6, port] =
    /^(?:(\d+):)?(?:(?!\d+:)(\w[\w.-]*)|\[([\da-f:.]+)\]):(\d+)$/i.exec(text) ?? []
  const host = name ?? ipv6
  // The text is not shown, because a database URL may hold a password.
  if (host === undefined || [port, listenPort ?? port].map(Number).some((one) => one < 1 || one > 65_535))
    throw optionError("proxy", "expected HOST:PORT or LISTENPORT:HOST:PORT, such as localhost:5432")
  if (listenPort === port && ["localhost", "127.0.0.1"].includes(host))
    throw optionError("proxy", `${text} would connect to itself. Move the dependency to another port`)
  return { listenPort: listenPort === undefined ? undefined : Number(listenPort), host, port: Number(port) }
}

/** Drops the flags that would make a match depend on the previous one. */
export function parsePattern(
  option: Parameters<typeof optionError>[0],
  given: string | RegExp | undefined,
): RegExp | undefined {
  if (given === undefined) return undefined
  try {
    return new RegExp(given, typeof given === "string" ? "" : given.flags.replaceAll(/[gy]/g, ""))
  } catch (error) {
    throw optionError(option, (error as Error).message)
  }
}
