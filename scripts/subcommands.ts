/** A program behind an npm script: what it does, and the import that runs it. */
type Subcommand = readonly [purpose: string, run: () => Promise<unknown>]

/**
 * Runs the program that the first argument names, as in `npm run generate -- schema`. The program sees only the other arguments.
 * Without a name, it runs the default, or lists the names.
 */
export async function runSubcommand(
  script: string,
  subcommands: Readonly<Record<string, Subcommand>>,
  defaultName?: string,
): Promise<void> {
  const [first] = process.argv.slice(2)
  const isNamed = first !== undefined && !first.startsWith("-")
  const name = isNamed || first === "--help" ? first : defaultName
  const [, run] = Object.entries(subcommands).find(([known]) => known === name)?.[1] ?? []
  if (run !== undefined) {
    if (isNamed) process.argv.splice(2, 1)
    await run()
    return
  }
  if (isNamed) console.error(`npm run ${script}: expected one of the names below, found ${first}`)
  console.error(`Usage: npm run ${script} -- NAME [ARGUMENTS]`)
  for (const [known, [purpose]] of Object.entries(subcommands)) console.error(`  ${known.padEnd(12)}${purpose}`)
  process.exitCode = first === "--help" ? 0 : 64
}
