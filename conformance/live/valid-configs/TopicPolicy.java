import java.util.Map;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/** Demands `policy.partitions` of a new topic. With `policy.forbids.configs`, a topic may have no settings of its own. */
public class TopicPolicy implements CreateTopicPolicy {
  private Map<String, ?> settings;

  public void configure(Map<String, ?> settings) {
    this.settings = settings;
  }

  public void validate(RequestMetadata topic) {
    if (topic.topic().startsWith("__")) return;
    Object least = settings.get("policy.partitions");
    if (least != null && topic.numPartitions() < Integer.parseInt(least.toString()))
      throw new PolicyViolationException(topic.topic() + " needs " + least + " partitions or more");
    if (settings.containsKey("policy.forbids.configs") && !topic.configs().isEmpty())
      throw new PolicyViolationException("a topic may have no settings of its own");
  }

  public void close() {}
}
