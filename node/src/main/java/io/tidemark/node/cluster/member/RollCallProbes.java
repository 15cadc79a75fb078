package io.tidemark.node.cluster.member;

import io.tidemark.clock.Ticker;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.ExchangeClient;
import io.tidemark.node.cluster.exchange.PeerRpc;
import io.tidemark.node.cluster.exchange.Probe;
import io.tidemark.node.cluster.leadership.PeerHealth;
import io.tidemark.node.cluster.peer.MemberHealth;
import io.tidemark.node.cluster.start.OlderDiskGuard;
import io.tidemark.node.cluster.watch.RollCall;
import io.tidemark.node.config.HostPort;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The requests of the {@link RollCall}. A connection is dropped after any failure, so neither
 * gRPC's nor TCP's back-off delays the next request.
 *
 * @param client used for nothing else
 * @param largeClient used only for the large requests, because a lost packet blocks its connection
 * @param health receives the reports in the responses
 * @param disk has the sighting that each member is sent, and receives its next one
 */
record RollCallProbes(
    Division division,
    ExchangeClient client,
    ExchangeClient largeClient,
    PeerHealth health,
    MembershipWatch membership,
    OlderDiskGuard disk,
    Ticker ticker) {

  private static final long CONNECTING_MILLIS_MAX = 1_000;

  /** Longer, because new connections would add to the load of a member that is merely busy. */
  private static final long CONNECTED_MILLIS_MAX = 5_000;

  /** More than Ethernet's MTU. */
  private static final String PADDING = "-".repeat(1_600);

  Map<NodeName, HostPort> others() {
    Map<NodeName, HostPort> others = new TreeMap<>(division.voters());
    others.putAll(division.listeners());
    others.remove(division.self());
    health.retain(others.keySet());
    return others;
  }

  CompletableFuture<?> send(NodeName member, HostPort address) {
    Probe.Request request =
        new Probe.Request(
            division.self().value(),
            !membership.isBehind(),
            null,
            disk.others().get(member.value()),
            null);
    long millisMax = client.hasConnection(address) ? CONNECTED_MILLIS_MAX : CONNECTING_MILLIS_MAX;
    long sentNanos = ticker.nanos();
    return client
        .call(member, address, PeerRpc.PROBE, request, millisMax)
        .whenComplete((response, thrown) -> {
          MemberHealth report =
              thrown == null && division.clusterId().equals(response.clusterId())
                  ? response.health()
                  : null;
          if (report == null) {
            health.failed(member);
          } else {
            health.responded(
                member, report, TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - sentNanos));
          }
          if (thrown != null) {
            client.disconnect(address);
          } else {
            disk.record(member, response);
            membership.onReport(response);
          }
        });
  }

  /**
   * Tests whether full packets arrive, and carries the sightings of all members. Never fails,
   * because it needs no quick retry.
   */
  CompletableFuture<?> sendLarge(NodeName member, HostPort address) {
    Probe.Request request =
        new Probe.Request(division.self().value(), true, PADDING, null, disk.othersFor(member));
    return largeClient
        .call(member, address, PeerRpc.PROBE, request, CONNECTED_MILLIS_MAX)
        .handle((response, thrown) -> {
          if (thrown != null) {
            health.largeFailed(member);
            largeClient.disconnect(address);
          } else if (division.clusterId().equals(response.clusterId())) {
            health.respondedToLarge(member);
          }
          return thrown == null;
        });
  }

  void close() {
    client.close();
    largeClient.close();
  }
}
