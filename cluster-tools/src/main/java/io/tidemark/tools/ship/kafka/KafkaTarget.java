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
 * Keeps events in a topic of Kafka, and how far it got in another one, both in one transaction.
 *
 * <ol>
 *   <li>Whoever reads how far it got has first ended the transactions of all earlier shippers: they
 *       are committed or undone by then, and theirs to come are refused.
 *   <li>So a crash at any point leaves events and cursor together, also where the answer to a
 *       commit was lost.
 *   <li>A broker that dies may leave a transaction undecided for good (KAFKA-20734). If how far it
 *       got can't be read therefore, it is undone and shipped once more. It would be committed with
 *       the next one otherwise, beside its repetition.
 * </ol>
 */
final class KafkaTarget implements Target {

  /** Who ships tries again anyway, and should say soon that nobody is there. */
  private static final String ANSWER_MILLIS_MAX = "10000";

  private static final String DELIVERY_MILLIS_MAX = "30000";

  private final KafkaAddress address;
  private final Properties settings;
  private final Cursor cursor;
  private @Nullable KafkaProducer<String, String> open;
  private String scope = "";

  /**
   * A topic.
   *
   * @param given the user's settings; what this needs wins over them
   */
  KafkaTarget(KafkaAddress address, Properties given) {
    this.address = address;
    this.settings = new Properties();
    settings.put(AdminClientConfig.CLIENT_ID_CONFIG, "tidemark-ship");
    // Kafka refuses the others if they are below the first, so all are the user's or none.
    if (!given.containsKey(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG)
        && !given.containsKey(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG)) {
      settings.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, ANSWER_MILLIS_MAX);
      settings.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, ANSWER_MILLIS_MAX);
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
      undo(producer, topics);
      Cursor.Position position = cursor.read();
      scope = position.scope();
      return position.event();
    } catch (KafkaException e) {
      throw KafkaTrouble.explained(address, settings, e);
    }
  }

  /** Ends what this producer's predecessors have open, by a transaction that is undone. */
  private void undo(KafkaProducer<String, String> producer, Topics topics) throws IOException {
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
          "a transaction in topic %s never ended, so nobody can tell how far events were shipped; end it with kafka-transactions.sh (find-hanging, abort)"
              .formatted(address.cursorTopic()));
    }
  }

  @Override
  public String seen() throws IOException {
    try {
      return cursor.read().event();
    } catch (KafkaException e) {
      throw KafkaTrouble.explained(address, settings, e);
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
      throw KafkaTrouble.explained(address, settings, e);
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
      producer.flush(); // A commit has less time.
      producer.commitTransaction(); // Fails if one of them did.
    } catch (KafkaException e) {
      throw KafkaTrouble.explained(address, settings, e);
    }
  }

  /** The namespace, whose events stay in order by it; or else what the event is about. */
  private static String key(ShippedEvent event) {
    String object = event.text("object");
    return event.fields().path("numbers").path(0).path("namespace").asText(object);
  }

  /** What is not committed is undone by the next one who ships, or by Kafka after a minute. */
  @Override
  public void close() {
    KafkaProducer<String, String> known = open;
    open = null;
    if (known != null) {
      known.close(Duration.ZERO);
    }
  }
}
