package io.tidemark.tools.ship.kafka;

import io.tidemark.tools.ship.Inventory;
import io.tidemark.tools.ship.ShippedEvent;
import io.tidemark.tools.ship.Target;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/**
 * Writes events to one Kafka topic and the cursor to another, in a single transaction.
 *
 * <ol>
 *   <li>Before reading the cursor, a shipper fences all earlier ones: their transactions are
 *       committed or aborted by then, and further ones are rejected.
 *   <li>Events and cursor therefore stay consistent after a crash at any point, even if the
 *       response to a commit was lost.
 *   <li>A broker crash can leave a transaction hanging forever (KAFKA-20734). If that blocks the
 *       cursor, the transaction is aborted and its events are shipped again. Otherwise it would be
 *       committed with the next transaction, duplicating the events.
 * </ol>
 */
final class KafkaTarget implements Target {

  /** Short, because the shipper retries anyway and should report an unreachable broker quickly. */
  private static final String RESPONSE_MILLIS_MAX = "10000";

  private static final String DELIVERY_MILLIS_MAX = "30000";

  private final KafkaAddress address;
  private final Properties settings;
  private final Cursor cursor;
  private @Nullable KafkaProducer<String, String> open;
  private String scope = "";

  /**
   * Creates the target without connecting.
   *
   * @param given the user's settings; those that shipping requires override them
   */
  KafkaTarget(KafkaAddress address, Properties given) {
    this.address = address;
    this.settings = new Properties();
    settings.put(AdminClientConfig.CLIENT_ID_CONFIG, "tidemark-ship");
    // Kafka rejects other timeouts below the request timeout, so default all or none.
    if (!given.containsKey(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG)
        && !given.containsKey(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG)) {
      settings.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, RESPONSE_MILLIS_MAX);
      settings.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, RESPONSE_MILLIS_MAX);
      settings.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, DELIVERY_MILLIS_MAX);
    }
    settings.putAll(given);
    settings.put(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, address.servers());
    this.cursor = new Cursor(address.cursorTopic(), settings);
  }

  private KafkaProducer<String, String> producer() {
    Properties all = new Properties();
    all.putAll(settings);
    all.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, address.transactionalId());
    all.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, "true");
    all.put(ProducerConfig.ACKS_CONFIG, "all");
    return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
  }

  @Override
  public String last() throws IOException {
    close();
    try {
      Topics topics = new Topics(address, settings);
      topics.require();
      KafkaProducer<String, String> producer = producer();
      open = producer;
      producer.initTransactions();
      abortHanging(producer, topics);
      Cursor.Position position = cursor.read();
      scope = position.scope();
      return position.event();
    } catch (KafkaException e) {
      throw KafkaErrors.explained(address, settings, e);
    }
  }

  /** Clears hanging transactions of earlier producers by aborting one on the same partitions. */
  private void abortHanging(KafkaProducer<String, String> producer, Topics topics)
      throws IOException {
    List<TopicPartition> undecided = topics.undecided();
    if (!undecided.contains(cursor.place())) {
      return;
    }
    producer.beginTransaction();
    for (TopicPartition place : undecided) {
      var _ = producer.send(new ProducerRecord<>(place.topic(), place.partition(), "", ""));
    }
    producer.flush();
    producer.abortTransaction();
    if (topics.undecided().contains(cursor.place())) {
      throw new IOException(
          ("a transaction in topic %s never ended, so the shipping cursor can't be read; end"
                  + " it with kafka-transactions.sh (find-hanging, abort)")
              .formatted(address.cursorTopic()));
    }
  }

  @Override
  public String seen() throws IOException {
    try {
      return cursor.read().event();
    } catch (KafkaException e) {
      throw KafkaErrors.explained(address, settings, e);
    }
  }

  @Override
  public String scope() {
    return scope;
  }

  /** After a failure, {@link #last} reads which scope was committed. */
  @Override
  public void recordScope(String event, String scope) throws IOException {
    this.scope = scope;
    put(event, List.of(), event);
  }

  @Override
  public Optional<Inventory> inventory(String event) throws IOException {
    try (KafkaConsumer<String, String> consumer = cursor.consumer()) {
      return TopicInventory.read(consumer, address.topic(), event);
    } catch (KafkaException e) {
      throw KafkaErrors.explained(address, settings, e);
    }
  }

  @Override
  public void put(String before, List<ShippedEvent> events, String last) throws IOException {
    KafkaProducer<String, String> producer = Objects.requireNonNull(open);
    try {
      producer.beginTransaction();
      for (ShippedEvent event : events) {
        var _ = producer.send(new ProducerRecord<>(address.topic(), key(event), event.line()));
      }
      var _ = producer.send(cursor.at(last, scope));
      producer.flush(); // The commit has a shorter timeout.
      producer.commitTransaction(); // Fails if any send failed.
    } catch (KafkaException e) {
      throw KafkaErrors.explained(address, settings, e);
    }
  }

  /**
   * Returns the record key: the namespace, to keep its events in order, or else the event's object.
   */
  private static String key(ShippedEvent event) {
    String object = event.text("object");
    return event.fields().path("numbers").path(0).path("namespace").asString(object);
  }

  /**
   * Closes the producer. The next shipper aborts an open transaction, or Kafka does after a minute.
   */
  @Override
  public void close() {
    KafkaProducer<String, String> known = open;
    open = null;
    if (known != null) {
      known.close(Duration.ZERO);
    }
  }
}
