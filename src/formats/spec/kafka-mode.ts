/** Who keeps the metadata of a Kafka cluster. */
export type ReleaseMode = "kraft" | "zookeeper"

/** The name of the model that has a mode of Kafka. */
export const systemOf = (mode: ReleaseMode): "kraft" | "cluster" => (mode === "kraft" ? "kraft" : "cluster")
