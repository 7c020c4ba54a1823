export const surviveHelp = `quorate survive [FILE…] [kafka://HOST:PORT[,…]]

What does a cluster survive? Lets brokers, racks, ZooKeeper servers or controllers fail in a model of it, and shows what
then happens to writes, reads, new topics, acknowledged records, consumer groups and transactions. Then it lists the
topics at risk, and searches for the shortest stories that lose a record.

FILE is a file, a folder, a pipe, or - for standard input. Together they may have 128 MB. It reads
  - Docker Compose files, server.properties and zoo.cfg;
  - Kubernetes resources (Strimzi, Confluent, Koperator, StatefulSets), and the values of Bitnami's Helm chart;
  - the output of kafka-topics --describe, kafka-configs --describe, kafka-metadata-quorum describe,
    kafka-broker-api-versions, kcat -L and confluent kafka replica list.
Each cluster in the input gets an answer. Without a FILE, it is the default cluster: three brokers, three copies,
min.insync.replicas=2, and three ZooKeeper servers.

A URL reads a running cluster, with requests that change nothing. If no address answers, the exit code is 69.
  --command-config FILE
                    a client.properties for TLS and SASL
  --allow-advertised
                    also read the settings of brokers that the URL does not name, at their advertised addresses
  --timeout TIME    how long an answer may take; 10s by default

The cluster, where no file says it or something else is to be tried
  --brokers N       number of brokers
  --replication N   copies of each partition, except in Kafka's own topics
  --min-isr N       min.insync.replicas of each topic
  --zookeeper N     number of ZooKeeper servers
  --controllers N   number of KRaft controllers, for a cluster without ZooKeeper
  --unclean         unclean.leader.election.enable=true
  --racks N         number of racks or sites, over which brokers and servers are spread
  --kafka VERSION   the release of Kafka, such as 3.9
  --cluster NAME    only this cluster, if the input has several
  --compose-profile NAME
                    a profile of the Compose file to start. May be repeated

  --require TEXT    what must be survived: acks=all writes and consumer groups go on, and no acknowledged record is
                    lost. Transactions count if the input configures or lists them. If not, the exit code is 1, or
                    2 if the input cannot decide it. TEXT is
                    "any broker", "2 brokers", "broker 3", "a rack", "rack eu-1a", "a ZooKeeper server",
                    "a controller", "a disk", "a rolling restart", "a rolling restart without waiting",
                    "a broker cut off from clients", "a site cut off", or several with "and". May be repeated
  --events N        events of a story at most; 5 by default
  --all             print every table, story, note, setting and topic at risk
  --html FILE       also write a page with the table and each story as a picture
  --trace-dir DIR   also write each story as a trace, which quorate replay --real stages on real servers
  --json            one JSON document on stdout

The cluster comes to rest between two events. Events that overlap can do more: quorate check searches for those.

Examples
$ quorate survive docker-compose.yml
$ quorate survive server.properties zoo.cfg --brokers 5
$ quorate survive --controllers 3 --unclean
$ quorate survive docker-compose.yml --require "any broker" --require "a disk"
$ quorate survive topics.txt --require "broker 3"`
