package io.tidemark.node.cluster.peer;

import java.util.Map;
import java.util.Objects;

/**
 * How well a member gets its work done, by its own measurements. Serialized between nodes.
 *
 * @param appliedIndex the last log index that it has applied; -1 if unknown
 * @param working whether it knows a leader, and hasn't been waiting for seconds to apply an entry
 * @param stall why it makes no progress; empty unless it is stalled
 * @param slowness what it does slowly; empty unless it is slow
 * @param logWaitMillis the longest that an entry has recently waited to be written to its log
 * @param lateResponses by peer, how many of that peer's last {@link #RESPONSES} responses were late
 * @param archiveFault why it could not write the archive if it led; empty if nothing is known to be
 *     wrong
 */
public record MemberHealth(
    long appliedIndex,
    boolean working,
    String stall,
    String slowness,
    long logWaitMillis,
    Map<String, Integer> lateResponses,
    String archiveFault) {

  /** How many responses of each peer are evaluated. */
  public static final int RESPONSES = 20;

  /** Stands in for a member that has reported nothing, such as one of an earlier version. */
  public static final MemberHealth UNKNOWN = new MemberHealth(-1, true, "", "", 0, Map.of());

  public MemberHealth {
    lateResponses = Map.copyOf(lateResponses);
    // An earlier version doesn't send these fields.
    archiveFault = Objects.requireNonNullElse(archiveFault, "");
  }

  /** Creates a report with only the fields that every version sends. */
  public MemberHealth(
      long appliedIndex,
      boolean working,
      String stall,
      String slowness,
      long logWaitMillis,
      Map<String, Integer> lateResponses) {
    this(appliedIndex, working, stall, slowness, logWaitMillis, lateResponses, "");
  }

  public MemberHealth withArchiveFault(String fault) {
    return new MemberHealth(
        appliedIndex, working, stall, slowness, logWaitMillis, lateResponses, fault);
  }

  public boolean stalled() {
    return !stall.isEmpty();
  }

  public boolean slow() {
    return !slowness.isEmpty();
  }

  /** Returns whether leadership may be handed to this member. */
  public boolean fitToLead() {
    return working && !slow();
  }
}
