package io.tidemark.tools.ship.kafka;

import io.tidemark.tools.ship.Inventory;
import io.tidemark.tools.ship.ShippedEvent;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import tools.jackson.core.JacksonException;

/** Reads back which events a topic has. */
final class TopicInventory {

  private TopicInventory() {}

  /**
   * Reads the inventory. Returns empty if the shipper may not read the topic, or if retention has
   * deleted too much of it.
   */
  static Optional<Inventory> read(
      KafkaConsumer<String, String> consumer, String topic, String cursor) {
    Inventory inventory = new Inventory(cursor);
    try {
      for (PartitionInfo partition : consumer.partitionsFor(topic)) {
        TopicPartition place = new TopicPartition(topic, partition.partition());
        consumer.assign(List.of(place));
        long begin = Objects.requireNonNull(consumer.beginningOffsets(List.of(place)).get(place));
        long end = Objects.requireNonNull(consumer.endOffsets(List.of(place)).get(place));
        AtomicReference<ShippedEvent> first = new AtomicReference<>();
        Cursor.scan(
            consumer,
            place,
            begin,
            end,
            record ->
                event(record.value())
                    .ifPresent(event -> {
                      if (first.get() == null) {
                        first.set(event);
                      }
                      inventory.add(event);
                    }));
        if (begin > 0) {
          ShippedEvent oldest = first.get();
          if (oldest == null) {
            return Optional.empty();
          }
          inventory.prunedBefore(Instant.parse(oldest.time()).plusMillis(1));
        }
      }
      return Optional.of(inventory);
    } catch (AuthorizationException e) {
      return Optional.empty();
    }
  }

  /** Parses a record, ignoring those that other producers wrote to the topic. */
  private static Optional<ShippedEvent> event(String value) {
    try {
      return value != null && value.startsWith(ShippedEvent.BEGIN)
          ? Optional.of(ShippedEvent.of(value)).filter(event -> event.fields().has("prev"))
          : Optional.empty();
    } catch (JacksonException e) {
      return Optional.empty();
    }
  }
}
