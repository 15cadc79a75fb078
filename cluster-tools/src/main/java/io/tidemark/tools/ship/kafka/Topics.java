package io.tidemark.tools.ship.kafka;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Ensures that both topics exist. The user must create the events topic, with the partitions and
 * retention that its consumers need; the cursor topic is created here.
 */
final class Topics {

  /**
   * Sets only compaction, because hosted brokers restrict settings such as {@code segment.bytes}.
   */
  private static final Map<String, String> CURSOR_SETTINGS =
      Map.of(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_COMPACT);

  private final KafkaAddress address;
  private final Properties settings;

  Topics(KafkaAddress address, Properties settings) {
    this.address = address;
    this.settings = settings;
  }

  /** Fails if a topic is missing and can't be created. */
  void require() throws IOException {
    try (Admin admin = Admin.create(settings)) {
      if (!exists(admin, address.topic())) {
        throw new IOException(
            "Kafka has no topic %s; create it, for example with: kafka-topics.sh --bootstrap-server %s --create --topic %s --partitions 3"
                .formatted(address.topic(), address.servers(), address.topic()));
      }
      if (!exists(admin, address.cursorTopic())) {
        create(admin);
      }
      requireCompaction(admin);
    }
  }

  /**
   * Returns the partitions with records that are neither committed nor aborted. After earlier
   * shippers have been fenced, none of their records should remain in that state.
   */
  List<TopicPartition> undecided() throws IOException {
    try (Admin admin = Admin.create(settings)) {
      List<TopicPartition> all = new ArrayList<>();
      await(admin.describeTopics(List.of(address.topic(), address.cursorTopic())).allTopicNames())
          .forEach((name, topic) ->
              topic
                  .partitions()
                  .forEach(one -> all.add(new TopicPartition(name, one.partition()))));
      Map<TopicPartition, Long> written = ends(admin, all, IsolationLevel.READ_UNCOMMITTED);
      Map<TopicPartition, Long> decided = ends(admin, all, IsolationLevel.READ_COMMITTED);
      all.removeIf(one -> written.getOrDefault(one, 0L) <= decided.getOrDefault(one, 0L));
      return all;
    }
  }

  private static Map<TopicPartition, Long> ends(
      Admin admin, List<TopicPartition> places, IsolationLevel level) throws IOException {
    Map<TopicPartition, Long> ends = new HashMap<>();
    await(
            admin
                .listOffsets(
                    places.stream().collect(Collectors.toMap(p -> p, p -> OffsetSpec.latest())),
                    new ListOffsetsOptions(level))
                .all())
        .forEach((place, end) -> ends.put(place, end.offset()));
    return ends;
  }

  private static boolean exists(Admin admin, String topic) throws IOException {
    try {
      await(admin.describeTopics(List.of(topic)).allTopicNames());
      return true;
    } catch (UnknownTopicOrPartitionException e) {
      return false;
    }
  }

  private void create(Admin admin) throws IOException {
    NewTopic cursor =
        new NewTopic(address.cursorTopic(), Optional.of(1), Optional.empty())
            .configs(CURSOR_SETTINGS);
    try {
      await(admin.createTopics(List.of(cursor)).all());
    } catch (TopicExistsException e) {
      // Another shipper created it first.
    }
  }

  /** Requires compaction. If retention deleted the cursor, all events would be shipped again. */
  private void requireCompaction(Admin admin) throws IOException {
    ConfigResource cursor = new ConfigResource(ConfigResource.Type.TOPIC, address.cursorTopic());
    Config config =
        Objects.requireNonNull(await(admin.describeConfigs(List.of(cursor)).all()).get(cursor));
    String policy = config.get(TopicConfig.CLEANUP_POLICY_CONFIG).value();
    if (!TopicConfig.CLEANUP_POLICY_COMPACT.equals(policy)) {
      throw new IOException(
          ("topic %s has cleanup.policy=%s, so Kafka would delete the shipping cursor; set"
                  + " it to compact")
              .formatted(address.cursorTopic(), policy));
    }
  }

  private static <T> T await(KafkaFuture<T> future) throws IOException {
    try {
      return future.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof KafkaException known ? known : new KafkaException(e.getCause());
    }
  }
}
