package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/**
 * Enables access control and then peer TLS on a cluster under load, following the operator's guide.
 * {@code -Dtidemark.it.previous=DIR} begins with the nodes of another distribution, which are
 * upgraded first. The second tag makes the release suite run it only in that form.
 */
@ExtendWith(ClusterLogs.class)
@Tag("release")
@Tag("upgrade")
final class SecuringIT {

  private static final @Nullable String PREVIOUS = System.getProperty("tidemark.it.previous");

  @AutoClose private final RealCluster cluster = RealCluster.of(3);
  private int commands;

  @Test
  void enablingAccessControlAndPeerTlsFailsNoRequest() throws Exception {
    if (PREVIOUS != null) {
      Path launcher = Path.of(PREVIOUS, "tidemark").toAbsolutePath();
      cluster.nodes().forEach(node -> node.launchBy(launcher));
    }
    cluster.startAll();
    cluster.awaitAllReady();
    cluster.putNamespaces();
    long begun = System.nanoTime();
    try (Supervisor supervisor = new Supervisor(cluster);
        BalancedLoad load = BalancedLoad.calm(cluster.nodes())) {
      if (PREVIOUS != null) {
        String old = version();
        cluster.nodes().forEach(node -> node.launchBy(RealProcess.launcher()));
        supervisor.restartAll();
        System.out.printf("upgraded %s to %s%n", old, version());
      }
      enableAccessControl(load);
      encrypt(supervisor);
      load.stop();
      Measured.print("securing_seconds", (System.nanoTime() - begun) / 1e9);
      Measured.print("securing_requests", (double) load.served());
      assertEquals(List.of(), load.wrong());
      assertEquals(List.of(), load.failures());
    }
  }

  private String version() {
    return cluster.node(0).get("/version").body();
  }

  /** Moves an open cluster to one that requires a key. */
  private void enableAccessControl(BalancedLoad load) {
    String root = run("access", "report", "-o", "plain").strip();
    cluster.nodes().forEach(node -> node.show(root));
    for (RealNode node : cluster.nodes()) {
      Awaitility.await("%s reports the requests that it would deny".formatted(node))
          .atMost(RealCluster.PATIENCE)
          .until(() -> denials(node) > 0);
    }
    load.show(run("key", "create", "--role", "issuer", "-o", "plain").strip());
    for (RealNode node : cluster.nodes()) {
      Awaitility.await("%s would no longer deny any request".formatted(node))
          .atMost(RealCluster.PATIENCE)
          .until(() -> {
            long before = denials(node);
            long served = load.served();
            Awaitility.await()
                .atMost(RealCluster.PATIENCE)
                .until(() -> load.served() > served + 100);
            return denials(node) == before;
          });
    }
    run("access", "enable");
    for (RealNode node : cluster.nodes()) {
      assertEquals(401, node.generate("{}").status(), node::name);
    }
  }

  private static long denials(RealNode node) {
    long times = 0;
    for (JsonNode denial : node.get("/v1/access").json().path("denials")) {
      times += denial.path("times").asLong();
    }
    return times;
  }

  /** From clear text between nodes to TLS, and to new certificates. */
  private void encrypt(Supervisor supervisor) {
    certs("init");
    certs("issue", "n1", "n2", "n3", "--days", "20");
    for (String mode : List.of("accept", "prefer", "required")) {
      cluster.nodes().forEach(node -> tell(node, mode));
      supervisor.restartAll();
      awaitMembers(member -> member.path("peer_tls").asString().equals(mode));
    }
    certs("renew");
    Instant later = Instant.now().plus(300, ChronoUnit.DAYS);
    awaitMembers(
        member -> Instant.parse(member.path("peer_certificate_ends").asString()).isAfter(later));
    // A restarted node connects with the new certificates, even to nodes that did not restart.
    long before = cluster.node(0).cluster().path("members").get(1).path("incarnation").asLong();
    cluster.node(1).process().terminate();
    awaitMembers(member ->
        member.path("ready").asBoolean()
            && (!member.path("name").asString().equals("n2")
                || member.path("incarnation").asLong() > before));
  }

  private Path folder() {
    return cluster.directory().resolve("certs");
  }

  private void tell(RealNode node, String mode) {
    Path own = folder().resolve(node.name());
    node.variables()
        .putAll(
            Map.of(
                "TIDEMARK_PEER_TLS_MODE",
                mode,
                "TIDEMARK_PEER_TLS_CERTIFICATE",
                own.resolve("node.crt").toString(),
                "TIDEMARK_PEER_TLS_KEY",
                own.resolve("node.key").toString(),
                "TIDEMARK_PEER_TLS_AUTHORITY",
                own.resolve("authority.crt").toString()));
  }

  private void certs(String... arguments) {
    List<String> command = new ArrayList<>(List.of("certs"));
    command.addAll(List.of(arguments));
    command.addAll(List.of("--dir", folder().toString()));
    run(command.toArray(new String[0]));
  }

  /** Runs a command, with the root key once there is one. */
  private String run(String... arguments) {
    Map<String, String> variables =
        Map.of(
            "TIDEMARK_ENDPOINTS",
            "http://127.0.0.1:" + cluster.node(0).httpPort(),
            "TIDEMARK_API_KEY",
            cluster.node(0).key());
    Path log = cluster.directory().resolve("command-%d.log".formatted(++commands));
    try (RealProcess process = RealProcess.start(log, variables, List.of(arguments))) {
      int exitCode = process.exitCode();
      assertEquals(0, exitCode, () -> String.join(" ", arguments) + ": " + process.output());
      return process.output();
    }
  }

  private void awaitMembers(Predicate<JsonNode> condition) {
    Awaitility.await()
        .atMost(RealCluster.PATIENCE)
        .untilAsserted(() -> {
          JsonNode members = cluster.node(0).cluster().path("members");
          assertEquals(3, members.size());
          members.forEach(member -> assertTrue(condition.test(member), member::toString));
        });
  }
}
