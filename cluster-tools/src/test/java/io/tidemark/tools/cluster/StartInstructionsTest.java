package io.tidemark.tools.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.api.cluster.Cluster;
import io.tidemark.http.json.ApiJson;
import org.junit.jupiter.api.Test;

final class StartInstructionsTest {

  private static String instructions(String peerTls) throws Exception {
    ClusterRoster roster =
        ClusterRoster.of(
            ApiJson.MAPPER.readValue(
                """
                {"cluster_id":"c","members":[{"name":"n1","raft_address":"10.0.0.1:7400",\
                "http_address":"10.0.0.1:8080","peer_tls":%s}]}\
                """
                    .formatted(peerTls),
                Cluster.class));
    return StartInstructions.of(roster, "n4", "10.0.0.4:7400");
  }

  @Test
  void theInstructionsStartFromTheConfigurationOfAMember() throws Exception {
    String text = instructions("null");
    assertTrue(text.contains("Copy a member's configuration"), text);
    assertTrue(text.contains("  join: c\n  peers: n1=10.0.0.1:7400,n4=10.0.0.4:7400\n"), text);
  }

  @Test
  void theInstructionsIncludeThePeerTlsModeOfTheMembers() throws Exception {
    assertTrue(instructions("\"required\"").contains("TIDEMARK_PEER_TLS_MODE=required"));
    assertTrue(instructions("\"required\"").contains("tidemark certs issue n4"));
    assertFalse(instructions("\"off\"").contains("TLS"));
    assertFalse(instructions("null").contains("TLS"));
  }
}
