package io.tidemark.tools.ship.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.junit.jupiter.api.Test;

final class OAuthAllowListTest {

  private final Properties settings = new Properties();
  private final Properties system = new Properties();

  @Test
  void locationsInTheSettingsAreAllowed() {
    settings.put("sasl.oauthbearer.token.endpoint.url", "https://login.example.com/token ");
    settings.put("sasl.oauthbearer.assertion.file", "assertion.jwt");
    OAuthAllowList.allow(settings, system);
    assertEquals(
        Map.of(
            BrokerSecurityConfigs.ALLOWED_SASL_OAUTHBEARER_URLS_CONFIG,
            "https://login.example.com/token",
            BrokerSecurityConfigs.ALLOWED_SASL_OAUTHBEARER_FILES_CONFIG,
            Path.of("assertion.jwt").toAbsolutePath().toString()),
        system);
  }

  @Test
  void anExistingAllowListIsKept() {
    settings.put("sasl.oauthbearer.token.endpoint.url", "https://login.example.com/token");
    system.put(OAuthAllowList.URLS, "https://other.example.com/token");
    OAuthAllowList.allow(settings, system);
    assertEquals(Map.of(OAuthAllowList.URLS, "https://other.example.com/token"), system);
  }
}
