package io.tidemark.tools.ship.kafka;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.config.SaslConfigs;

/**
 * Kafka's client uses only those OAuth URLs and files that system properties list. That protects
 * servers such as Kafka Connect, which take client settings from remote users. The shipper's
 * settings come from the user who runs it, so the URLs and files in them are allowed.
 */
final class OAuthAllowList {

  static final String URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
  static final String FILES = "org.apache.kafka.sasl.oauthbearer.allowed.files";

  private OAuthAllowList() {}

  /** Allows the URLs and files in the settings. A list already set on the JVM is left unchanged. */
  static void allow(Properties settings, Properties system) {
    allow(
        settings,
        system,
        URLS,
        url -> url,
        SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL,
        SaslConfigs.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL);
    allow(
        settings,
        system,
        FILES,
        file -> new File(file).getAbsolutePath(),
        SaslConfigs.SASL_OAUTHBEARER_ASSERTION_FILE,
        SaslConfigs.SASL_OAUTHBEARER_ASSERTION_PRIVATE_KEY_FILE,
        SaslConfigs.SASL_OAUTHBEARER_ASSERTION_TEMPLATE_FILE);
  }

  private static void allow(
      Properties settings,
      Properties system,
      String list,
      UnaryOperator<String> normalized,
      String... names) {
    List<String> allowed = new ArrayList<>();
    for (String name : names) {
      String value = settings.getProperty(name, "").strip();
      if (!value.isEmpty()) {
        allowed.add(normalized.apply(value));
      }
    }
    if (!allowed.isEmpty()) {
      system.putIfAbsent(list, String.join(",", allowed));
    }
  }
}
