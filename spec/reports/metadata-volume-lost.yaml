model: kraft
about: A controller of Kafka 3.3 whose metadata directory is on no persistent volume
report:
  source: https://github.com/apecloud/kubeblocks/issues/5350
  happened: A cluster lost its data when it was stopped and started, because only the logs of its topics had a volume.
  outcomes:
    - check: --goal lost-metadata-costs-an-acknowledged-record
      verdict: reached
      means: The controller no longer knows the topic, so the broker deletes its log when it starts.
    - check: --goal lost-metadata-costs-an-acknowledged-record --set budgets.controllerDiskLosses=0
      verdict: unreached
      means: With a volume for the metadata, the same restart loses nothing.
otherBudgets: 0
config:
  kraft: { grain: voters, controllers: 1, spareControllers: 0 }
  kafka:
    autoLeaderRebalance: false
    producer: givesUp
    produceRequests: 1
    profile: kafka-3.3
    brokers: 1
    acks: [all]
    consumer: idle
    topics: { orders: { replicationFactor: 1, minInsyncReplicas: 1 } }
  start: settled
  prompt: [clients, control, elections, checkpoints]
  budgets: { records: 1, brokerCrashes: 1, controllerCrashes: 1, controllerDiskLosses: 1 }
run: { engine: exhaustive }
