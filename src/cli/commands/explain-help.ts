export const explainHelp = `quorate explain [TERM]

Explains a word of Kafka or ZooKeeper in two sentences, shows it in a tiny run of the model, and names the rule behind
it. Without TERM, lists all words.

Examples
$ quorate explain ISR
$ quorate explain min.insync.replicas`
