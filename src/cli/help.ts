import type { Commands, HelpLine } from "./commands.ts"

/** What the core can do. In every help text, lines that begin with `$` are examples, printed as this installation is called. */
const coreHelp = `quorate: a model checker for Kafka and ZooKeeper

Study or change the protocol
  quorate demo                 a tour in a few seconds: a check that passes, and a famous bug
  quorate check [SCENARIO…]    search for a property violation, in random runs or in every reachable state
  quorate replay TRACE…        replay a saved counterexample: does it still violate its property?
  quorate list [MODEL]         scenarios and models; or the properties, fault budgets and actions of one model
  quorate explain [TERM]       what ISR, quorum, leader epoch and other terms mean, with a short example trace
  quorate rules [ID]           the modelled protocol rules, each with its source
  quorate knockout [SCENARIO]  disable each rule in turn: which property does it protect?
  quorate merge REPORT…        combine the shards of a check that ran on several machines

Run a cluster
  quorate bugs [ID…]           known bugs by id, error or symptom; --kafka 3.9.1 lists the bugs of a release
  quorate profiles [NAME…]     Kafka and ZooKeeper versions, and the rules that each shipped with
  quorate quorum N…            how many of N servers make a quorum, and how many may fail

Write applications or servers
  quorate test --adapter       does your log or quorum keep the rules of replication?
  quorate judge HISTORY…       could a correct cluster have sent the responses that your clients recorded?

quorate help COMMAND, or --help, shows the options of a command, with examples.
Every command except demo and help takes --json: one JSON document on stdout.

Exit codes
  0    success                       64   invalid command line
  1    a property is violated        65   invalid scenario, trace, history, report file or adapter
  2    undecided                     69   a server cannot be reached
  3    too little was covered        70   a bug in quorate
                                     74   the results could not be written
                                     130  stopped by Ctrl-C (129 and 143: by SIGHUP and SIGTERM)

Examples
$ quorate demo
$ quorate check smallest
$ quorate help check`

const formatLine = ({ usage, says }: HelpLine): string => `  quorate ${usage.padEnd(19)}  ${says}`

/** The text of `quorate help`: that of the core, with the lines that the tools among the commands bring. */
export function buildMainHelp(commands: Commands): string {
  const added = [...commands.values()].flatMap(({ helpLine }) => helpLine ?? [])
  return coreHelp.replaceAll(/^ {2}quorate (\w+) .*$/gm, (line, name: string) => {
    const own = commands.get(name)?.helpLine
    const beside = (side: "before" | "after") => added.filter((one) => one[side] === name).map(formatLine)
    return [...beside("before"), own ? formatLine(own) : line, ...beside("after")].join("\n")
  })
}

/** A help text with its examples as this installation is called. */
export const formatHelp = (program: string, text: string): string => text.replaceAll(/^\$ quorate/gm, `  ${program}`)
