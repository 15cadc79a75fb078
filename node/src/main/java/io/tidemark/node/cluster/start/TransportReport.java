package io.tidemark.node.cluster.start;

import io.tidemark.node.cluster.peer.TlsState;
import io.tidemark.node.cluster.peer.TrafficCounts;
import io.tidemark.node.cluster.peer.Vitals;
import io.tidemark.node.cluster.tls.PeerTransport;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Adds the peer TLS state to a node's status report. */
public record TransportReport(SelfReport node, PeerTransport transport) implements SelfReport {

  @Override
  public String version() {
    return node.version();
  }

  @Override
  public String notReadyReason() {
    return node.notReadyReason();
  }

  @Override
  public long clockMillis() {
    return node.clockMillis();
  }

  @Override
  public Vitals vitals() {
    return node.vitals().withTls(state());
  }

  @Override
  public boolean isDraining() {
    return node.isDraining();
  }

  @Override
  public @Nullable TrafficCounts traffic() {
    return node.traffic();
  }

  private TlsState state() {
    return new TlsState(
        transport.mode().toString(),
        transport.certificateExpiry().map(Instant::toEpochMilli).orElse(0L));
  }
}
