export const listHelp = `quorate list [MODEL]

Lists the models with their promises and goals, and the scenarios of the package.

With a MODEL: all that this model has. That is its promises, also those on request, its goals, its budgets with their
defaults, and its actions with their fields. That is enough to write a step of a trace by hand.

  with KEY=VALUE   the model has it with this setting, which --set takes; a|b means either value
  broker: 1|2|3    a field with examples of its values; not every combination of values is a choice
  partition?       a field that only some choices have

  --json   one JSON document on stdout

Examples
$ quorate list
$ quorate list kraft`
