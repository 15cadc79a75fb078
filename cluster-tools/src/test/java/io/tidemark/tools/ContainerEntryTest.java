package io.tidemark.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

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
  void aUserChosenCollectorReplacesTheDefault() {
    List<String> words =
        ContainerEntry.command(JAVA, JAR, List.of("-XX:+UseG1GC"), List.of("server"));

    assertEquals(List.of("-XX:-UseSerialGC", "-XX:+UseG1GC"), words.subList(2, 4));
  }
}
