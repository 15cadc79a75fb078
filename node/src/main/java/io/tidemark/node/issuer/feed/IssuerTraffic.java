package io.tidemark.node.issuer.feed;

import io.tidemark.clock.Ticker;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.NodeTraffic;
import io.tidemark.node.cluster.peer.RecentTraffic;
import io.tidemark.node.cluster.peer.TrafficCounts;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The latest counters of the issuers that watch this voter. Thread-safe. */
final class IssuerTraffic {

  /** An issuer reports every second; one that misses several reports has stopped or moved. */
  private static final long SILENCE_NANOS_MAX = TimeUnit.SECONDS.toNanos(4);

  /** Leaves room for a later release to have more buckets. */
  private static final int BUCKETS_MAX = 64;

  private static final int NAME_LENGTH_MAX = 1_024;

  private final Ticker ticker;
  private final Map<Long, Report> byIncarnation = new ConcurrentHashMap<>();

  private record Report(NodeTraffic traffic, long atNanos) {}

  IssuerTraffic(Ticker ticker) {
    this.ticker = ticker;
  }

  /** Keeps a report, unless it is malformed. Decoding it has not ruled out nulls. */
  void add(NodeName name, long incarnation, TrafficCounts counts) {
    List<TrafficCounts.Bucket> waits = counts.waits();
    if (waits == null || waits.size() > BUCKETS_MAX || waits.stream().anyMatch(Objects::isNull)) {
      return;
    }
    RecentTraffic recent = counts.recent();
    if (recent != null && !(isValid(recent.namespaces()) && isValid(recent.principals()))) {
      return;
    }
    NodeTraffic traffic = new NodeTraffic(name.value(), NodeTraffic.ISSUER, incarnation, counts);
    if (byIncarnation.put(incarnation, new Report(traffic, ticker.nanos())) == null) {
      removeSilent();
    }
  }

  private static boolean isValid(@Nullable List<RecentTraffic.Share> shares) {
    return shares != null
        && shares.size() <= RecentTraffic.SHARES_MAX
        && shares.stream()
            .allMatch(share -> share != null && isValid(share.tenant()) && isValid(share.name()));
  }

  private static boolean isValid(@Nullable String name) {
    return name != null && name.length() <= NAME_LENGTH_MAX;
  }

  List<NodeTraffic> latest() {
    removeSilent();
    return byIncarnation.values().stream().map(Report::traffic).toList();
  }

  private void removeSilent() {
    long now = ticker.nanos();
    byIncarnation.values().removeIf(report -> now - report.atNanos() >= SILENCE_NANOS_MAX);
  }
}
