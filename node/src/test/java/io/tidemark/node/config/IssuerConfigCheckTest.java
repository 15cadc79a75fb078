package io.tidemark.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class IssuerConfigCheckTest {
  private static final String PEERS = "n1=10.0.0.1:7400,n2=10.0.0.2:7400";

  @Test
  void theVariablesOfTheImageAreIgnoredSilently() {
    LoadedIssuerConfig loaded =
        NodeConfigLoader.loadIssuer(
            "",
            Map.of("advertise", "10.0.0.7"),
            Map.of(
                "TIDEMARK_PEERS",
                PEERS,
                "TIDEMARK_HTTP",
                "0.0.0.0:8081",
                "TIDEMARK_DATA_DIR",
                "/data",
                "TIDEMARK_RAFT",
                "0.0.0.0:7400"));
    assertEquals(List.of(), loaded.messages());
    assertEquals("10.0.0.7:8081", loaded.values().get("advertise"));
  }

  @Test
  void aVotersSettingAndAVotersNameAreReportedTogether() {
    LoadedIssuerConfig loaded =
        NodeConfigLoader.loadIssuer(
            "", Map.of("peers", PEERS, "name", "n1", "data_dir", "/data"), Map.of());
    assertNull(loaded.config());
    assertTrue(loaded.messages().get(0).contains("is a setting of 'tidemark server'"));
    assertTrue(loaded.messages().get(1).contains("is the name of a voter"));
  }

  @Test
  void aHostNameBecomesAValidName() {
    assertEquals("web-7-example-com", IssuerConfigCheck.nameOf("Web_7.example.com.").value());
    assertEquals("issuer", IssuerConfigCheck.nameOf("...").value());
  }
}
