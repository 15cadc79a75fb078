package io.tidemark.tools.ship.kafka;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * The shipping cursor, stored as the last record of a compacted topic. A consumer group offset
 * would not work, because Kafka deletes it after a week of inactivity.
 */
final class Cursor {

  private static final String KEY = "last";

  /** A header, because older versions take the whole value for the id of an event. */
  private static final String SCOPE = "scope";

  private static final Duration POLL = Duration.ofSeconds(1);
  private static final long WINDOW_FIRST = 16;
  private static final int EMPTY_POLLS_MAX = 20;

  private final TopicPartition place;
  private final Properties settings;

  Cursor(String topic, Properties settings) {
    this.place = new TopicPartition(topic, 0);
    this.settings = new Properties();
    this.settings.putAll(settings);
    this.settings.put(
        ConsumerConfig.ISOLATION_LEVEL_CONFIG,
        IsolationLevel.READ_COMMITTED.name().toLowerCase(Locale.ROOT));
    this.settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "false");
    this.settings.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, "false");
    this.settings.remove(ConsumerConfig.GROUP_ID_CONFIG);
  }

  TopicPartition place() {
    return place;
  }

  /** Returns the record that moves the cursor to an event. */
  ProducerRecord<String, String> at(String event, String scope) {
    Header header = new RecordHeader(SCOPE, scope.getBytes(StandardCharsets.UTF_8));
    return new ProducerRecord<>(place.topic(), place.partition(), KEY, event, List.of(header));
  }

  /**
   * The cursor's position.
   *
   * @param event the id of the last event; empty for none
   * @param scope empty if none was recorded
   */
  record Position(String event, String scope) {}

  /** Creates a consumer of committed records. */
  KafkaConsumer<String, String> consumer() {
    return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
  }

  /**
   * Reads the position. The segment that is not compacted yet can be large, so this reads a growing
   * window at the end until it has a committed record.
   */
  Position read() {
    try (KafkaConsumer<String, String> consumer = consumer()) {
      consumer.assign(List.of(place));
      long begin = Objects.requireNonNull(consumer.beginningOffsets(List.of(place)).get(place));
      long end = Objects.requireNonNull(consumer.endOffsets(List.of(place)).get(place));
      AtomicReference<ConsumerRecord<String, String>> last = new AtomicReference<>();
      long from = end;
      for (long window = WINDOW_FIRST; last.get() == null && from > begin; window *= 4) {
        from = Math.max(begin, end - window);
        scan(consumer, place, from, end, last::set);
      }
      ConsumerRecord<String, String> found = last.get();
      if (found == null) {
        return new Position("", "");
      }
      Header scope = found.headers().lastHeader(SCOPE);
      return new Position(
          found.value(), scope == null ? "" : new String(scope.value(), StandardCharsets.UTF_8));
    }
  }

  /** Passes on the committed records of the assigned partition, at least up to {@code end}. */
  static void scan(
      KafkaConsumer<String, String> consumer,
      TopicPartition place,
      long from,
      long end,
      Consumer<ConsumerRecord<String, String>> each) {
    consumer.seek(place, from);
    int empty = 0;
    while (consumer.position(place) < end) {
      long before = consumer.position(place);
      consumer.poll(POLL).forEach(each);
      empty = consumer.position(place) == before ? empty + 1 : 0;
      if (empty > EMPTY_POLLS_MAX) {
        throw new TimeoutException("no records arrive from " + place);
      }
    }
  }
}
