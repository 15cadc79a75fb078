package io.tidemark.tools.ship;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEException;
import io.tidemark.server.FakeNode;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.event.EventChainSample;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Tests two shippers with one target. */
final class StandbyTest {

  @Command
  private static final class Options {
    @Mixin private ClientOptions client;
  }

  /** A target that another shipper writes to until it fails. */
  private record SharedTarget(Queue<String> places) implements Target {

    @Override
    public String seen() {
      return places.remove();
    }

    @Override
    public String last() {
      throw new AssertionError("the standby disturbed the active shipper");
    }

    @Override
    public void put(String before, List<ShippedEvent> events, String last) {
      throw new AssertionError("the standby disturbed the active shipper");
    }

    @Override
    public String scope() {
      return "";
    }

    @Override
    public void recordScope(String cursor, String scope) {
      throw new AssertionError("the standby disturbed the active shipper");
    }

    @Override
    public void close() {}
  }

  @Test
  void theStandbyWaitsUntilAnEventIsLeftUnshipped()
      throws IOException, InterruptedException, JOSEException {
    EventChainSample sample = new EventChainSample("2026-12-22T10:00:00Z");
    SharedTarget target = new SharedTarget(new ArrayDeque<>(List.of("", "1", "2", "2", "2")));
    try (FakeNode node = FakeNode.answering(200, sample.lines(0, 1))) {
      node.first("");
      Options options = new Options();
      new CommandLine(options).parseArgs("--endpoints", node.url());
      ShippingProgress progress = new ShippingProgress(() -> 0);
      new Standby(options.client, 1).awaitTakeover(target, progress);
      assertTrue(progress.metrics().contains("lag_seconds 0"), progress::metrics);
      assertEquals(4, node.calls().size(), "one without an event, and one for each look");
    }
    assertEquals(1, target.places.size());
  }
}
