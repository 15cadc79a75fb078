package io.tidemark.tools.ship.kafka;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.SaslConfigs;

/**
 * Removes the user's passwords from messages, in which Kafka or a token endpoint may quote them.
 */
final class KafkaSecrets {

  private static final Pattern SECRET_NAME = Pattern.compile(".*(password|secret|passphrase|key)");
  private static final Pattern JAAS_SECRET =
      Pattern.compile("(?i)(?:password|secret|token)\\s*=\\s*(?:\"([^\"]+)|'([^']+)|([^\\s;]+))");

  private KafkaSecrets() {}

  static String hidden(String message, Properties settings) {
    List<String> secrets = new ArrayList<>();
    for (String name : settings.stringPropertyNames()) {
      if (SECRET_NAME.matcher(name).matches()) {
        secrets.add(settings.getProperty(name).strip());
      }
    }
    JAAS_SECRET
        .matcher(settings.getProperty(SaslConfigs.SASL_JAAS_CONFIG, ""))
        .results()
        .forEach(found -> {
          for (int group = 1; group <= found.groupCount(); group++) {
            if (found.group(group) != null) {
              secrets.add(found.group(group));
            }
          }
        });
    secrets.removeIf(String::isEmpty);
    secrets.sort(Comparator.comparingInt(String::length).reversed());
    String text = message;
    for (String secret : secrets) {
      text = text.replace(secret, "(hidden)");
    }
    return text;
  }
}
