package io.tidemark.tools.ship.kafka;

import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * The Kafka topic that receives the events.
 *
 * @param servers the bootstrap servers: {@code host:port,host:port}
 */
record KafkaAddress(String servers, String topic) {

  private static final String SCHEME = "kafka://";
  private static final String PORT = ":9092";

  /** Parses {@code kafka://HOST:PORT,HOST:PORT/TOPIC}. */
  static KafkaAddress of(String typed) {
    String rest = typed.substring(SCHEME.length());
    int slash = rest.indexOf('/');
    String hosts = slash < 0 ? rest : rest.substring(0, slash);
    String topic = slash < 0 ? "" : rest.substring(slash + 1);
    if (hosts.contains("@")) {
      throw new IllegalArgumentException(
          "a Kafka address can't contain a user or password; put them in the file of"
              + " --kafka-config");
    }
    if (hosts.isEmpty() || !topic.matches("[a-zA-Z0-9._-]+")) {
      throw new IllegalArgumentException(
          "an address of Kafka is written kafka://HOST:PORT,HOST:PORT/TOPIC");
    }
    return new KafkaAddress(
        Arrays.stream(hosts.split(",", -1))
            .map(host -> host.matches(".*:[0-9]+") ? host : host + PORT)
            .collect(Collectors.joining(",")),
        topic);
  }

  /** Returns the name of the topic that stores the cursor. */
  String cursorTopic() {
    return topic + "-cursor";
  }

  /**
   * Returns the id shared by all shippers to this topic, so that Kafka fences all but the latest.
   */
  String transactionalId() {
    return "tidemark-ship-" + topic;
  }
}
