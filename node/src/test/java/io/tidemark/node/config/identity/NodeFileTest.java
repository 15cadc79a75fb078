package io.tidemark.node.config.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeFileTest {

  /** What released versions write. A name stays in the list even if no node writes it any more. */
  private static final String RELEASED =
      "access.proof access.proof.tmp addresses addresses.tmp archive-replay archive-work backup"
          + " identity identity.tmp other-cluster other-cluster.tmp raft removed removing replica"
          + " sightings sightings.tmp";

  @TempDir Path root;

  @Test
  void theFilesOfReleasedVersionsAreFoundButNotTheLockOrThoseOfOthers() throws IOException {
    List<Path> own = Stream.of(RELEASED.split(" ")).map(root::resolve).toList();
    for (Path file : own) {
      Files.createFile(file);
    }
    for (String name : List.of("lock", "lost+found", ".aws", "backups", "raft.old", "notes.tmp")) {
      Files.createFile(root.resolve(name));
    }

    assertEquals(own, NodeFile.foundIn(root));
    assertEquals(List.of(), NodeFile.foundIn(root.resolve("missing")));
  }

  @Test
  void theDebianPackageKeepsThemOutOfTheServicesHome() throws IOException {
    String script = Files.readString(Path.of("../packaging/debian/postinst"));
    List<String> skipped =
        script
            .lines()
            .filter(line -> line.endsWith(") return ;;"))
            .flatMap(line -> Stream.of(line.split("[ |)]+")))
            .toList();
    for (NodeFile file : NodeFile.values()) {
      assertTrue(skipped.contains(file.in(Path.of("")).toString()), file::toString);
    }
  }

  /** A restore would mix a file that is not in the list into the new cluster's directory. */
  @Test
  void noCodeNamesAnEntryOfTheDataDirectoryByItself() throws IOException {
    Pattern anywhere = Pattern.compile("(dataDir|directory\\.root)(\\(\\))?\\s*\\.resolve\\(");
    Pattern inThisPackage = Pattern.compile("\\.resolve\\(");
    List<Path> offenders = new ArrayList<>();
    for (String module : List.of("node", "http-api", "server", "cluster-tools")) {
      try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          Pattern forbidden =
              file.resolveSibling("").endsWith("config/identity") ? inThisPackage : anywhere;
          if (!file.endsWith("NodeFile.java") && forbidden.matcher(Files.readString(file)).find()) {
            offenders.add(file);
          }
        }
      }
    }
    assertEquals(List.of(), offenders, "add the name to NodeFile, and take the path from there");
  }
}
