package io.tidemark.node.cluster.process;

import io.tidemark.clock.Ticker;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.Peers;
import io.tidemark.node.service.ClockOffset;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this node's clock with the voters' clocks, and warns if it is clearly wrong. One thread
 * polls; any thread may read the result.
 */
public final class ClockWatch {

  private static final Logger LOG = LoggerFactory.getLogger(ClockWatch.class);

  /** The reason why a node that is waiting for its first time window can't issue IDs. */
  public static final String WINDOWLESS = "no time window is granted yet";

  private static final long STATUS_MILLIS_MAX = 800;

  /** The interval at which the warning is repeated. */
  private static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final NodeName self;
  private final Peers peers;
  private final Ticker ticker;
  private long warnedNanos;
  private volatile @Nullable ClockOffset off;

  /**
   * Creates a watch that has detected no offset yet.
   *
   * @param ticker elapsed time
   */
  public ClockWatch(NodeName self, Peers peers, Ticker ticker) {
    this.self = self;
    this.peers = peers;
    this.ticker = ticker;
  }

  /**
   * Requests all members' clocks. Blocks until they respond or time out.
   *
   * @return the members' statuses, for other periodic checks
   */
  public List<MemberStatus> poll() {
    List<MemberStatus> members = peers.statuses(STATUS_MILLIS_MAX).join();
    Optional<MemberStatus> own =
        members.stream().filter(member -> member.name().equals(self)).findFirst();
    ClockOffset before = off;
    ClockOffset now =
        own.flatMap(status -> off(status.process().clockMillis(), members)).orElse(null);
    off = now;
    if (now == null) {
      if (before != null) {
        LOG.info("the clock of this machine agrees with the other voters' again");
      }
    } else if (before == null || ticker.nanos() - warnedNanos >= REPEAT_NANOS) {
      warnedNanos = ticker.nanos();
      long here = own.orElseThrow().process().clockMillis();
      LOG.warn(
          "the clock of this machine says {}, and is {} the other voters', which say {}; check its"
              + " time synchronisation",
          Instant.ofEpochMilli(here),
          now,
          Instant.ofEpochMilli(here - now.millis()));
    }
    return members;
  }

  /**
   * Returns the median offset from the other voters' clocks; empty unless most responding voters
   * disagree with this clock.
   */
  private Optional<ClockOffset> off(long ownMillis, List<MemberStatus> members) {
    List<ClockOffset> offsets =
        members.stream()
            .filter(member -> member.role() == MemberStatus.Role.VOTER)
            .filter(member -> !member.name().equals(self) && member.process().clockMillis() > 0)
            .map(member -> new ClockOffset(ownMillis - member.process().clockMillis()))
            .sorted((one, other) -> Long.compare(one.millis(), other.millis()))
            .toList();
    long apart = offsets.stream().filter(ClockOffset::isOff).count();
    return 2 * apart > offsets.size()
        ? Optional.of(offsets.get(offsets.size() / 2))
        : Optional.empty();
  }

  /**
   * Adds a wrong clock, if there is one, to the reason why this node can't issue IDs.
   *
   * @param why the reason known so far; empty if the node can issue IDs
   */
  public String explained(String why) {
    ClockOffset now = off;
    if (why.isEmpty() || now == null) {
      return why;
    }
    return "%s; also, its clock is %s the other voters'; check its time synchronisation"
        .formatted(why, now);
  }
}
