package io.tidemark.integration;

import java.util.Map;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/** Refuses a segment size for users' topics, as hosted brokers may. The broker loads it by name. */
public final class HostedTopicPolicy implements CreateTopicPolicy {

  @Override
  public void validate(RequestMetadata request) {
    if (!request.topic().startsWith("__") && request.configs().containsKey("segment.bytes")) {
      throw new PolicyViolationException("segment.bytes can't be set");
    }
  }

  @Override
  public void configure(Map<String, ?> settings) {}

  @Override
  public void close() {}
}
