package io.tidemark.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ContainerEntryTest {
  private static final Path JAVA = Path.of("/opt/tidemark/runtime");
  private static final Path JAR = Path.of("/opt/tidemark/tidemark");

  @Test
  void userOptionsFollowTheImageOptions() {
    assertEquals(
        List.of(
            "/opt/tidemark/runtime/bin/java",
            "@/opt/tidemark/conf/server",
            "-Xmx1g",
            "-Dx=y",
            "-cp",
            "/opt/tidemark/tidemark",
            "io.tidemark.tools.Tidemark",
            "server",
            "--name",
            "n1"),
        ContainerEntry.command(
            JAVA, JAR, List.of("-Xmx1g", "-Dx=y"), List.of("server", "--name", "n1")));
  }

  @Test
  void aServerUsesTheMasterKeyOnlyIfItExistsAndNoOtherIsNamed(@TempDir Path folder)
      throws IOException {
    Path key = folder.resolve("master.key");
    List<String> server = List.of("server");
    assertEquals(server, ContainerEntry.withMasterKey(server, Map.of(), key));

    Files.createFile(key);
    assertEquals(
        List.of("server", "--encryption-key-file", key.toString()),
        ContainerEntry.withMasterKey(server, Map.of(), key));
    for (String variable :
        List.of("TIDEMARK_ENCRYPTION_KEY_FILE", "TIDEMARK_ENCRYPTION_KEY_COMMAND")) {
      assertEquals(server, ContainerEntry.withMasterKey(server, Map.of(variable, "x"), key));
    }
    for (List<String> args :
        List.of(List.of("version"), List.of("server", "--encryption-key-command=x"))) {
      assertEquals(args, ContainerEntry.withMasterKey(args, Map.of(), key));
    }
  }

  @Test
  void aUserChosenCollectorReplacesTheDefault() {
    List<String> words =
        ContainerEntry.command(JAVA, JAR, List.of("-XX:+UseG1GC"), List.of("server"));

    assertEquals(List.of("-XX:-UseSerialGC", "-XX:+UseG1GC"), words.subList(2, 4));
  }
}
