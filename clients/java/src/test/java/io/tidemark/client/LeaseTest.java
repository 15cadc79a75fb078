package io.tidemark.client;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The expiry of a lease. The conformance suite covers renewals. */
final class LeaseTest {
  private static final Duration TTL = Duration.ofMinutes(10);

  private final FakeNode node = new FakeNode(new FakeCluster());
  private final Transport transport = Transport.http(Credentials.NONE, null);
  private final Nodes nodes = new Nodes(List.of(Node.at(node.url())), transport);
  private volatile Clocks.Moment now = new Clocks.Moment(0, 0);

  @AfterEach
  void close() {
    nodes.close();
    node.close();
  }

  private Lease acquire() {
    AsyncTidemarkClient client = new AsyncTidemarkClient(transport, nodes, 10_000);
    return Lease.acquire(client, transport, () -> now, "report", TTL);
  }

  @Test
  void aLeaseExpiresWhileTheMachineIsSuspendedAndStaysLost() {
    try (Lease lease = acquire()) {
      now = new Clocks.Moment(0, TTL.toMillis() - 1);
      assertTrue(lease.isHeld());
      now = new Clocks.Moment(0, TTL.toMillis());
      assertFalse(lease.isHeld());
      now = new Clocks.Moment(0, 0);
      assertFalse(lease.isHeld());
    }
  }

  @Test
  void aLeaseExpiresAlthoughTheWallClockIsSetBack() {
    try (Lease lease = acquire()) {
      now = new Clocks.Moment(TTL.toNanos(), -TTL.toMillis());
      assertFalse(lease.isHeld());
    }
  }
}
