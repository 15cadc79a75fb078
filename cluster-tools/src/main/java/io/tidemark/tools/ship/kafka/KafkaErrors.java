package io.tidemark.tools.ship.kafka;

import io.tidemark.tools.ship.ConcurrentShipperException;
import java.io.IOException;
import java.util.Objects;
import java.util.Properties;
import javax.security.auth.login.LoginException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Translates Kafka exceptions into messages that suggest a fix. */
final class KafkaErrors {

  private KafkaErrors() {}

  static IOException explained(KafkaAddress address, Properties settings, KafkaException thrown) {
    Throwable cause = thrown;
    String message = "";
    while (cause != null && message.isEmpty()) {
      if (cause instanceof ProducerFencedException
          || cause instanceof InvalidProducerEpochException) {
        return new ConcurrentShipperException(
            "another shipper writes to topic %s, or this transaction took too long"
                .formatted(address.topic()));
      }
      message = known(address, cause);
      cause = cause.getCause();
    }
    // Without the cause, whose message may quote a password.
    return new IOException(
        KafkaSecrets.hidden(message.isEmpty() ? other(thrown) : message, settings));
  }

  /**
   * Describes any other error. Kafka's JAAS parse errors are replaced: they may quote a password.
   */
  private static String other(Throwable thrown) {
    String message = rootMessage(thrown);
    return message.contains("JAAS")
        ? "sasl.jaas.config in the file of --kafka-config can't be read; it is written: MODULE"
            + " required username=\"...\" password=\"...\";"
        : "Kafka: " + message;
  }

  private static String known(KafkaAddress address, @Nullable Throwable thrown) {
    return switch (thrown) {
      case SslAuthenticationException e ->
          "the TLS handshake with Kafka at %s failed: %s; --kafka-ca-certificate names the brokers' CA, and ssl.keystore.location in the file of --kafka-config a client certificate"
              .formatted(address.servers(), rootMessage(e));
      case AuthenticationException e ->
          "authentication with Kafka failed; is the file of --kafka-config right? " + withRoot(e);
      case AuthorizationException e ->
          ("Kafka denied access: %s Shipping requires permission to Describe and Write topic"
                  + " %s, to Describe, DescribeConfigs, Read, Write and Create topic %s, and to"
                  + " Describe and Write transactional id %s")
              .formatted(
                  e.getMessage(),
                  address.topic(),
                  address.cursorTopic(),
                  address.transactionalId());
      case TimeoutException e ->
          "no broker answers at %s; is it up, and does it want TLS or a login (--kafka-config)? %s"
              .formatted(address.servers(), e.getMessage());
      case LoginException e when !rootMessage(e).contains("JAAS") ->
          "the login for Kafka failed; is the file of --kafka-config right? " + withRoot(e);
      case null, default -> "";
    };
  }

  private static String withRoot(Throwable thrown) {
    String own = Objects.requireNonNullElse(thrown.getMessage(), "");
    String root = rootMessage(thrown);
    return own.contains(root) ? own : "%s (%s)".formatted(own, root).strip();
  }

  private static String rootMessage(Throwable thrown) {
    Throwable root = thrown;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    String message = root.getMessage();
    return message == null || message.isBlank() ? root.getClass().getSimpleName() : message;
  }
}
