// Prints the milliseconds from the start of this process to a record that three brokers acknowledge, and the same for a further
// cluster: `node starts.js LIBRARY REQUEST`. The request is a Produce of version 3, in hexadecimal.
import { once } from "node:events"
import { connect } from "node:net"

const { startCluster } = await import(process.argv[2])

async function untilAcknowledged(start) {
  const cluster = await startCluster({ topics: { orders: 1 } })
  const socket = connect(Number(cluster.brokers[0].split(":")[1]), "127.0.0.1")
  socket.write(Buffer.from(process.argv[3], "hex"))
  await once(socket, "data")
  const ms = performance.now() - start
  if (cluster.records("orders").length !== 1) throw new Error("the record was refused")
  await cluster.stop()
  return ms
}

const first = await untilAcknowledged(0)
console.log(JSON.stringify([first, await untilAcknowledged(performance.now())]))
