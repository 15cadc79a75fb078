package io.tidemark.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DiscoveryTest {

  private static final String PEERS = "n1=h1:7400,n2=h2:7400,n3=h3:7400";
  private static final String ID = "0198c1d2-8d7b-4e2a-9c3f-0123456789ab";

  @TempDir Path directory;

  @Test
  void oneTemplateGivesFoundersAndLaterNodes() {
    NodeConfig founder = valid(load("n1", "h1:7400", "auto"));
    NodeConfig later = valid(load("n4", "h4:7400", "auto"));

    assertTrue(founder.mayForm());
    assertFalse(later.mayForm());
    assertEquals(HostPort.parse("h4:7400"), later.raft());
    assertEquals(PEERS, ConfigReport.values(later).get("peers"));
    assertEquals("h4:7400", ConfigReport.values(later).get("advertise"));
  }

  @Test
  void aFounderThatIsToldToJoinNeverForms() {
    assertFalse(valid(load("n1", "h1:7400", "existing")).mayForm());
    assertFalse(valid(load("n1", "h1:7400", ID)).mayForm());
  }

  @Test
  void anAdvertisedAddressMustBeReachableAndFitThePeers() {
    assertRefused(load("n1", "h9:7400", "auto"), "the peers have n1=h1:7400");
    assertRefused(load("n4", "h1:7400", "auto"), "every node needs its own");
    assertRefused(load("n4", "0.0.0.0:7400", "auto"), "can't be reached");
    assertRefused(load("n4", "h4", "auto"), "is not HOST:PORT");
  }

  @Test
  void onlyAMissingOrBlankFileNamesNoCluster() throws IOException {
    Path file = directory.resolve("cluster-id");
    Discovery discovery = new Discovery(true, file, null);
    assertEquals(Optional.empty(), discovery.readClusterId());
    Files.writeString(file, " \n");
    assertEquals(Optional.empty(), discovery.readClusterId());
    Files.writeString(file, ID + "\n");
    assertEquals(Optional.of(ID), discovery.readClusterId());
    Files.writeString(file, ID.substring(0, 20));
    assertThrows(IOException.class, discovery::readClusterId);
    assertThrows(IOException.class, new Discovery(true, directory, null)::readClusterId);
  }

  private static LoadedConfig load(String name, String advertise, String join) {
    return NodeConfigLoader.load(
        "",
        Map.of("name", name, "data_dir", "/var/lib/tidemark", "peers", PEERS),
        Map.of("TIDEMARK_ADVERTISE", advertise, "TIDEMARK_JOIN", join));
  }

  private static NodeConfig valid(LoadedConfig loaded) {
    return assertInstanceOf(LoadedConfig.Valid.class, loaded, loaded::toString).config();
  }

  private static void assertRefused(LoadedConfig loaded, String reason) {
    List<String> faults = assertInstanceOf(LoadedConfig.Refused.class, loaded).faults();
    assertTrue(faults.size() == 1 && faults.getFirst().contains(reason), faults::toString);
  }
}
