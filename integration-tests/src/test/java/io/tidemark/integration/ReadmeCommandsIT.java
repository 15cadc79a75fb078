package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.node.support.certificate.TlsFiles;
import io.tidemark.server.TestCertificate;
import io.tidemark.tools.CommandRun;
import io.tidemark.tools.ShellLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the commands of the quickstart against a cluster with access control and TLS on all ports.
 */
@ExtendWith(ClusterLogs.class)
@Tag("release")
final class ReadmeCommandsIT {

  private static final Path QUICKSTART = Path.of("../docs/guides/quickstart.md");
  private static final String TYPED = "./tidemark ";

  @AutoClose private final RealCluster cluster = RealCluster.of(3);
  private final List<String> common = new ArrayList<>();

  /** Returns the commands of the section on the command line, in order. */
  private static List<String> typed() throws IOException {
    String page = Files.readString(QUICKSTART);
    int begin = page.indexOf("\n## Use the command line");
    return page.substring(begin, page.indexOf("\n## ", begin + 1))
        .lines()
        .filter(line -> line.startsWith(TYPED))
        .toList();
  }

  private void start() throws Exception {
    Path certificates = cluster.directory().resolve("certs");
    String key = cluster.directory().resolve("root.key").toString();
    String folder = certificates.toString();
    requireDone("access", "draw", key);
    requireDone("certs", "init", "--dir", folder);
    requireDone("certs", "issue", "n1", "n2", "n3", "--dir", folder);
    TlsFiles http = TestCertificate.in(cluster.directory());
    for (RealNode node : cluster.nodes()) {
      Path own = certificates.resolve(node.name());
      node.flags()
          .addAll(
              List.of(
                  "--root-key-file",
                  key,
                  "--tls-certificate",
                  http.certificate().toString(),
                  "--tls-key",
                  http.key().toString(),
                  "--peer-tls-mode",
                  "required",
                  "--peer-tls-certificate",
                  own.resolve("node.crt").toString(),
                  "--peer-tls-key",
                  own.resolve("node.key").toString(),
                  "--peer-tls-authority",
                  own.resolve("authority.crt").toString()));
    }
    cluster.startAll();
    common.addAll(
        List.of(
            "--endpoints",
            cluster.nodes().stream()
                .map(node -> "https://127.0.0.1:" + node.httpPort())
                .collect(Collectors.joining(",")),
            "--ca-certificate",
            http.certificate().toString(),
            "--api-key-file",
            key));
    Awaitility.await("all serve")
        .atMost(RealCluster.PATIENCE)
        .until(() -> run("cluster", "status").exit() == 0);
  }

  private CommandRun run(String... words) {
    List<String> all = new ArrayList<>(List.of(words));
    all.addAll(common);
    return CommandRun.run(all.toArray(String[]::new));
  }

  private void requireDone(String... words) {
    CommandRun run = run(words);
    // A slow check exits with a warning, which counts as success.
    int most = words[0].equals("check") ? 1 : 0;
    assertTrue(run.exit() <= most, () -> String.join(" ", words) + ": " + run);
  }

  @Test
  void everyCommandThatIsShownWorks() throws Exception {
    start();
    requireDone("namespace", "put", "shipments", "kind=sequence", "mode=monotonic", "start=1000");
    List<String> typed = typed();
    assertTrue(typed.size() > 10, typed::toString);
    for (String line : typed) {
      List<String> words = new ArrayList<>(ShellLine.words(line.substring(TYPED.length())));
      words.replaceAll(word ->
          word.startsWith("tidemark.") ? cluster.directory().resolve(word).toString() : word);
      if (words.getFirst().equals("bench")) {
        words.addAll(List.of("--duration", "1", "--warm-up", "1"));
      }
      requireDone(words.toArray(String[]::new));
    }
    common.subList(common.size() - 2, common.size()).clear();
    assertEquals(4, run("generate").exit(), "a command without a key was served");
  }
}
