package io.tidemark.tools.ship;

import io.tidemark.node.cluster.tls.PemText;
import io.tidemark.node.support.certificate.TlsFiles;
import io.tidemark.tools.client.MayBeEmpty;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Properties;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code tidemark ship} that configure Kafka's clients. */
final class KafkaOptions {

  private static final String PROTOCOL = "security.protocol";
  private static final String CERTIFICATES = "ssl.truststore.certificates";

  @Option(
      names = "--kafka-config",
      paramLabel = "FILE",
      description =
          "A Kafka client properties file for TLS, SASL and other settings, like"
              + " --command-config of Kafka's tools.")
  private @Nullable Path config;

  @MayBeEmpty
  @Option(
      names = "--kafka-ca-certificate",
      paramLabel = "FILE",
      defaultValue = "${env:TIDEMARK_KAFKA_CA_CERTIFICATE:-}",
      description =
          "PEM file with the CAs of Kafka's brokers; turns TLS on (also"
              + " TIDEMARK_KAFKA_CA_CERTIFICATE; default: the CAs that Java trusts).")
  private String caCertificate = "";

  /**
   * Returns the client properties for these options.
   *
   * @throws IllegalArgumentException if the options contradict each other or a file is malformed
   */
  Properties settings() throws IOException {
    Properties settings = new Properties();
    if (config != null) {
      // Like Kafka's tools, this reads ISO 8859-1.
      try (InputStream file = Files.newInputStream(config)) {
        settings.load(file);
      }
    }
    if (!caCertificate.isEmpty()) {
      trust(Path.of(caCertificate), settings);
    }
    return settings;
  }

  private static void trust(Path file, Properties settings) {
    settings.putIfAbsent(PROTOCOL, "SSL");
    if (!settings.getProperty(PROTOCOL).strip().toUpperCase(Locale.ROOT).endsWith("SSL")) {
      throw new IllegalArgumentException(
          "--kafka-ca-certificate needs TLS; set security.protocol to SSL or SASL_SSL in the file"
              + " of --kafka-config");
    }
    if (settings.containsKey("ssl.truststore.location") || settings.containsKey(CERTIFICATES)) {
      throw new IllegalArgumentException(
          "both --kafka-ca-certificate and the file of --kafka-config set a trust store; remove"
              + " one of them");
    }
    settings.put("ssl.truststore.type", "PEM");
    settings.put(
        CERTIFICATES,
        TlsFiles.certificates(file).stream().map(PemText::of).collect(Collectors.joining()));
  }
}
