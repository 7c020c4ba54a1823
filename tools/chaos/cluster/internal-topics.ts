export const offsetsTopic = "__consumer_offsets"
export const transactionsTopic = "__transaction_state"
export const isCoordinatorTopic = (topic: string): boolean => topic === offsetsTopic || topic === transactionsTopic
