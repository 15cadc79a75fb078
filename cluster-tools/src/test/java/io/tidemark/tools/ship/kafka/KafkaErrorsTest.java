package io.tidemark.tools.ship.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Properties;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.NetworkException;
import org.junit.jupiter.api.Test;

/** Tests the messages for Kafka errors. */
final class KafkaErrorsTest {

  @Test
  void anErrorWithoutAMessageIsNamedByItsClass() {
    KafkaAddress address = KafkaAddress.of("kafka://broker/events");
    KafkaException silent = new KafkaException(new NetworkException(""));
    assertEquals(
        "Kafka: NetworkException",
        KafkaErrors.explained(address, new Properties(), silent).getMessage());
  }

  @Test
  void passwordsThatAnErrorQuotesAreHidden() {
    Properties settings = new Properties();
    settings.put("sasl.oauthbearer.client.credentials.client.secret", "first-one");
    settings.put("sasl.jaas.config", "Module required username=\"ann\" password=\"second one\";");
    KafkaException quoting = new KafkaException("ann sent first-one and second one");
    assertEquals(
        "Kafka: ann sent (hidden) and (hidden)",
        KafkaErrors.explained(KafkaAddress.of("kafka://broker/events"), settings, quoting)
            .getMessage());
  }
}
