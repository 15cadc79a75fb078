package io.tidemark.node.config.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.SecretHash;
import io.tidemark.core.access.RootKey;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.config.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class IdentityFileTest {

  private static final NodeName SELF = new NodeName("n1");
  private static final RootKey ROOT =
      new RootKey(new AccessKeyId("a".repeat(16)), SecretHash.of("secret"));

  /** The file as written by versions without access control. */
  private static final String BEFORE_ROOT_KEYS =
      """
      {
        "version" : 1,
        "cluster_id" : "7c9e6679-7425-40de-944b-e07fc1f90ae7",
        "node" : "n1",
        "phase" : "PREPARED",
        "peers" : {
          "n1" : "10.0.0.1:7400"
        },
        "listeners" : [ ],
        "members_index" : -1,
        "incarnation" : 0,
        "process_nonce" : ""
      }
      """;

  @TempDir Path directory;
  private final SortedMap<NodeName, HostPort> peers = new TreeMap<>();
  private IdentityFile file;

  @BeforeEach
  void open() {
    peers.put(SELF, new HostPort("10.0.0.1", 7400));
    file = new IdentityFile(directory);
  }

  private Identity prepared(@Nullable RootKey root) {
    return Identity.prepared("7c9e6679-7425-40de-944b-e07fc1f90ae7", SELF, peers, root);
  }

  @Test
  void withoutARootKeyTheFileIsReadableByEveryVersion() throws IOException {
    file.write(prepared(null));
    assertTrue(text().startsWith(BEFORE_ROOT_KEYS), text());
    assertEquals(Optional.of(prepared(null)), file.read());
  }

  @Test
  void theRootKeyIsKeptThroughEveryStateChange() throws IOException {
    Identity formed = prepared(ROOT).formed().withProcess("nonce").withIncarnation(3);
    file.write(formed.withMembers(peers, formed.members().listeners(), 7));
    assertEquals(ROOT, file.read().orElseThrow().rootKey());
    assertTrue(text().contains("\"version\" : 2,"), text());
    assertFalse(text().contains("tmk_"), text());
  }

  @Test
  void aLaterVersionAndAMissingFieldAreRefused() throws IOException {
    ChecksummedFile raw = new ChecksummedFile(NodeFile.IDENTITY.in(directory));
    raw.write(BEFORE_ROOT_KEYS.replace("\"version\" : 1", "\"version\" : 3"));
    IOException later = assertThrows(IOException.class, file::read);
    assertTrue(later.getMessage().contains("upgrade this node"), later.getMessage());
    raw.write(BEFORE_ROOT_KEYS.replace("  \"incarnation\" : 0,\n", ""));
    IOException missing = assertThrows(IOException.class, file::read);
    assertTrue(missing.getMessage().contains("incarnation"), missing.getMessage());
  }

  private String text() throws IOException {
    return Files.readString(NodeFile.IDENTITY.in(directory));
  }
}
