package io.tidemark.node.config.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.issue.TestingNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DataDirectoryTest {

  private static final NodeName SELF = new NodeName("n1");

  @TempDir Path root;

  @Test
  void anExistingDirectoryBecomesPrivateOnceTheNodeClaimsIt() throws Exception {
    try (DataDirectory directory = DataDirectory.open(open(root), SELF)) {
      Path log =
          open(Files.createFile(open(Files.createDirectory(directory.raft())).resolve("log")));
      assertEquals("rwxr-xr-x", mode(root), "a start that is refused changes nothing");

      directory.claim();

      for (Path path : List.of(root, directory.raft(), log)) {
        assertEquals("rwx------", mode(path), path::toString);
      }
    }
  }

  @Test
  void inASharedDirectoryOnlyTheNodesOwnFilesBecomePrivate() throws Exception {
    Path foreign = open(Files.createFile(open(root).resolve("notes")));
    Path replica = open(Files.createDirectory(root.resolve("replica")));

    assertEquals(List.of(root), DirectoryPermissions.tighten(root));

    assertEquals("rwx------", mode(replica));
    assertEquals("rwxr-xr-x", mode(root));
    assertEquals("rwxr-xr-x", mode(foreign));
  }

  private static Path open(Path path) throws IOException {
    return Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private static String mode(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  /** Every proposal reads the identity. */
  @Test
  void theIdentityCanBeReadWhileItIsChanged() throws Exception {
    TreeMap<NodeName, HostPort> peers = new TreeMap<>();
    peers.put(SELF, new HostPort("10.0.0.1", 7400));
    Identity first = Identity.prepared("7c9e6679-7425-40de-944b-e07fc1f90ae7", SELF, peers, null);
    try (DataDirectory directory = DataDirectory.open(root, SELF)) {
      directory.record(first);
      directory.update(before -> {
        assertEquals(Optional.of(first), TestingNode.get(TestingNode.later(directory::identity)));
        return before.formed();
      });
      assertEquals(Optional.of(first.formed()), directory.identity());
    }
  }

  @Test
  void theNextOpenCompletesSettingDataAside() throws Exception {
    try (DataDirectory directory = DataDirectory.open(root, SELF)) {
      directory.record(
          Identity.restored("7c9e6679-7425-40de-944b-e07fc1f90ae7", SELF, new TreeMap<>())
              .formed());
      Files.createDirectory(directory.replica());
    }
    Files.createDirectories(root.resolve("removing/raft"));

    try (DataDirectory directory = DataDirectory.open(root, SELF)) {
      assertTrue(directory.identity().isEmpty());
      assertFalse(Files.exists(directory.replica()));
      for (String name : List.of("identity", "raft", "replica")) {
        assertTrue(Files.exists(root.resolve("removed").resolve(name)), name);
      }
    }
  }
}
