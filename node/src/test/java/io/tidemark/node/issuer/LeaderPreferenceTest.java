package io.tidemark.node.issuer;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.IssuerWatch.Http;
import io.tidemark.node.cluster.exchange.IssuerWatch.Response;
import io.tidemark.node.config.HostPort;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class LeaderPreferenceTest {

  private static final KnownVoters.Voter LEADER =
      new KnownVoters.Voter(new NodeName("n2"), new HostPort("127.0.0.1", 1));
  private static final Http HTTP = new Http("127.0.0.1:2", List.of(), "");

  private long nanos;
  private CompletableFuture<Response> response =
      completedFuture(new Response(false, 0, "n2", true, HTTP));
  private final LeaderPreference preference = new LeaderPreference(() -> nanos, _ -> response);

  @Test
  void anIssuerMovesOnlyIfItForwardsAndNotTooOften() {
    assertFalse(moves());
    preference.forwarded();
    assertTrue(moves());
    preference.forwarded();
    assertFalse(moves());
    nanos += LeaderPreference.PAUSE_NANOS;
    assertTrue(moves());
  }

  @Test
  void anIssuerStaysUnlessTheLeaderCanServeIt() {
    assertStays(CompletableFuture.failedFuture(new IOException("unreachable")));
    assertStays(completedFuture(new Response(false, 0, "n3", true, HTTP)));
    assertStays(completedFuture(new Response(false, 0, "n2", false, HTTP)));
    assertStays(completedFuture(new Response(false, 0, "n2", true, null)));
  }

  private void assertStays(CompletableFuture<Response> probed) {
    response = probed;
    nanos += LeaderPreference.PAUSE_NANOS;
    preference.forwarded();
    assertFalse(moves());
  }

  private boolean moves() {
    return preference.shouldMoveTo(LEADER).join();
  }
}
