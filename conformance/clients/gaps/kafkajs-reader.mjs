import kafkajs from "kafkajs"

const kafka = new kafkajs.Kafka({ brokers: [process.argv[2]], logLevel: kafkajs.logLevel.ERROR })
const consumer = kafka.consumer({ groupId: "reader", maxBytesPerPartition: 1500 })
await consumer.connect()
await consumer.subscribe({ topic: "prices", fromBeginning: true })
await consumer.run({ eachMessage: async ({ message }) => console.log(message.offset) })
