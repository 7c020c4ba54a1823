export const quorumHelp = `quorate quorum N…

How many of N servers make a majority, how many may fail, and why an even number is no better than one less. For servers
in several places, such as 2+2+1, also which places may fail.

  --groups          each place is a group of ZooKeeper: a majority of the places decides, each by its own majority
  --weights 7=2     server 7 counts twice; servers are numbered from the first place on
  --json            one JSON document on stdout

Examples
$ quorate quorum 3 4 5
$ quorate quorum 2+2 2+2+1`
