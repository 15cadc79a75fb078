package io.tidemark.tools.cluster.reconcile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.CommandRun;
import io.tidemark.tools.client.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ReconcileCommandTest {

  private static final String ONE = "n1=h1:7400";
  private static final String TWO = ONE + ",n2=h2:7400";
  private static final String NO_LEADER = "{\"self\":\"n1\",\"epoch\":0,\"members\":[]}";

  @Test
  void aDryRunPrintsThePlanAndChangesNothing() {
    try (FakeNode node = FakeNode.answering(200, cluster(1))) {
      CommandRun run = reconcile(node.url(), TWO, "--dry-run", "-o", "json");
      assertEquals(0, run.exit(), run::err);
      assertEquals(
          "{\"event\":\"planned\",\"action\":\"add\",\"node\":\"n2\",\"detail\":\"add n2 at"
              + " h2:7400\"}\n",
          run.out());
      assertEquals(List.of("GET /v1/cluster"), requests(node));
    }
  }

  @Test
  void aNodeWithoutALeaderIsSkipped() {
    try (FakeNode waiting = FakeNode.answering(200, NO_LEADER);
        FakeNode member = FakeNode.answering(200, cluster(1))) {
      CommandRun run = reconcile(waiting.url() + "," + member.url(), ONE);
      assertEquals(new CommandRun(0, "reconciled: the voters are n1\n", ""), run);
    }
  }

  @Test
  void aRefusedRemovalPutsTheNodeBackInService() {
    try (FakeNode node =
        FakeNode.answering(200, "{}")
            .first(cluster(2))
            .first("{}")
            .first(409, refusal("membership_conflict"))) {
      assertEquals(ExitCode.UNHEALTHY.code(), reconcile(node.url(), ONE, "--timeout", "0s").exit());
      assertEquals(
          List.of(
              "GET /v1/cluster",
              "POST /v1/cluster/members/n2/drain",
              "DELETE /v1/cluster/members/n2?configuration_index=7",
              "POST /v1/cluster/members/n2/undrain"),
          requests(node));
    }
  }

  @Test
  void aKeyWithoutThePermissionEndsTheRunAtOnce() {
    try (FakeNode node = FakeNode.answering(403, refusal("forbidden")).first(200, cluster(1))) {
      assertEquals(ExitCode.NOT_ALLOWED.code(), reconcile(node.url(), TWO).exit());
      assertEquals(2, node.calls().size());
    }
  }

  @Test
  void aWatchOutlastsALostQuorumAndReportsEachStateOnce() {
    try (FakeNode node = FakeNode.answering(200, cluster(1)).first(NO_LEADER).first(NO_LEADER)) {
      List<StepResult> reported = new ArrayList<>();
      Reconciler reconciler =
          new Reconciler(() -> List.of(Endpoint.parse(node.url())), System::nanoTime);
      assertThrows(
          InterruptedException.class,
          () ->
              reconciler.watch(
                  () -> WantedVoters.parse(ONE, true),
                  progress -> {
                    reported.add(progress);
                    if (progress instanceof StepResult.Reached) {
                      Thread.currentThread().interrupt();
                    }
                  }));
      assertEquals(
          List.of(StepResult.Waiting.class, StepResult.Reached.class),
          reported.stream().map(Object::getClass).toList());
    }
  }

  @Test
  void aBadListIsAUsageError() {
    try (FakeNode node = FakeNode.answering(200, cluster(1))) {
      for (String voters :
          List.of("", "n1", "n1=h1", "n1=0.0.0.0:7400", ONE + "," + ONE, ONE + ",n2=h1:7400")) {
        CommandRun run = reconcile(node.url(), voters);
        assertEquals(ExitCode.USAGE.code(), run.exit(), voters);
        assertTrue(
            run.err().contains(voters.isEmpty() ? "--voters is empty" : "--voters: "), run::err);
      }
      assertEquals(List.of(), node.calls());
    }
  }

  private static CommandRun reconcile(String endpoints, String voters, String... more) {
    return CommandRun.run(
        Stream.concat(
                Stream.of("cluster", "reconcile", "--endpoints", endpoints, "--voters", voters),
                Stream.of(more))
            .toArray(String[]::new));
  }

  private static List<String> requests(FakeNode node) {
    return node.calls().stream().map(call -> call.replaceFirst(" application/json.*", "")).toList();
  }

  private static String refusal(String code) {
    return "{\"code\":\"%s\",\"detail\":\"no\",\"outcome\":\"refused\"}".formatted(code);
  }

  /** The status as the previous release reports it, without {@code awaits_rejoin}. */
  private static String cluster(int voters) {
    String members =
        IntStream.rangeClosed(1, voters)
            .mapToObj(n ->
                """
                {"name":"n%d","role":"voter","state":"up","raft_address":"h%d:7400","raft_role":"%s",
                 "ready":true,"draining":false}\
                """
                    .formatted(n, n, n == 1 ? "leader" : "follower"))
            .collect(Collectors.joining(","));
    return """
    {"epoch":1,"self":"n1","leader":"n1","configuration_index":7,"members":[%s]}\
    """
        .formatted(members);
  }
}
