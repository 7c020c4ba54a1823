/** Requests about the run's topic. */
export interface TopicOperations {
  /** After a success, the client waits until every broker knows the topic and each leader serves. */
  readonly createTopic: { readonly request: { readonly partitions: number }; readonly answer: object }
}
