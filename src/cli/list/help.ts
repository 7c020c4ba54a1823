export const listHelp = `quorate list

Lists the models with their promises and goals, and the scenarios of the package.

  --json   one JSON document on stdout

Example
$ quorate list`
