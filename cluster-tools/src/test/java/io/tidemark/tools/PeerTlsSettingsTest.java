package io.tidemark.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.node.config.LoadedConfig;
import io.tidemark.node.config.NodeConfigLoader;
import io.tidemark.node.config.PeerTlsMode;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node accepts only the certificate that was issued for it. */
final class PeerTlsSettingsTest {

  @TempDir private Path root;

  @BeforeEach
  void issue() {
    assertEquals(0, run("init").exit());
    assertEquals(0, run("issue", "n1", "n2").exit());
  }

  private CommandRun run(String command, String... arguments) {
    return CommandRun.run(
        Stream.concat(
                Stream.of("certs", command, "--dir", folder().toString()), Stream.of(arguments))
            .toArray(String[]::new));
  }

  private Path folder() {
    return root.resolve("certs");
  }

  private LoadedConfig load(String node, String issued, String... others) {
    Map<String, String> flags =
        new HashMap<>(
            Map.of(
                "name",
                node,
                "data_dir",
                root.resolve("data").toString(),
                "peers",
                "n1=127.0.0.1:7400,n2=127.0.0.1:7401,n3=127.0.0.1:7402",
                "peer_tls.mode",
                "required",
                "peer_tls.certificate",
                folder().resolve(issued + "/node.crt").toString(),
                "peer_tls.key",
                folder().resolve(issued + "/node.key").toString(),
                "peer_tls.authority",
                folder().resolve(issued + "/authority.crt").toString()));
    for (int i = 0; i < others.length; i += 2) {
      flags.put(others[i], others[i + 1]);
    }
    flags.values().removeIf(String::isEmpty);
    return NodeConfigLoader.load("", flags, Map.of());
  }

  private static String fault(LoadedConfig loaded) {
    return String.join("\n", assertInstanceOf(LoadedConfig.Refused.class, loaded).faults());
  }

  @Test
  void aNodeAcceptsItsOwnCertificate() {
    LoadedConfig.Valid valid = assertInstanceOf(LoadedConfig.Valid.class, load("n1", "n1"));
    assertEquals(List.of(), valid.warnings());
    assertEquals(PeerTlsMode.REQUIRED, valid.config().peerTls().mode());
  }

  @Test
  void mismatchedSettingsAreRefusedWithAFix() {
    assertTrue(
        fault(load("n1", "n2")).contains("is the certificate of node n2, and this is node n1"));
    assertTrue(fault(load("n1", "n1", "peer_tls.mode", "")).contains("peer_tls.mode is not"));
    assertTrue(fault(load("n1", "n1", "peer_tls.mode", "on")).contains("off, accept, prefer"));
    assertTrue(
        fault(load("n1", "n1", "peer_tls.authority", ""))
            .contains("needs peer_tls.authority (--peer-tls-authority), too"));
    assertTrue(
        fault(load("n1", "n1", "peer_tls.key", folder().resolve("n2/node.key").toString()))
            .contains("is not the key of the first certificate"));
    assertTrue(
        fault(
                load(
                    "n1",
                    "n1",
                    "peer_tls.certificate",
                    folder().resolve("authority.crt").toString(),
                    "peer_tls.key",
                    folder().resolve("authority.key").toString()))
            .contains("needs the subject alternative name URI:tidemark:node:n1"));

    CommandRun.run("certs", "init", "--dir", root.resolve("other").toString());
    assertTrue(
        fault(
                load(
                    "n1",
                    "n1",
                    "peer_tls.authority",
                    root.resolve("other/authority.crt").toString()))
            .contains("no CA in " + root.resolve("other/authority.crt")));
  }
}
