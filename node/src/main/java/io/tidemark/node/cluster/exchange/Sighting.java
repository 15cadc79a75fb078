package io.tidemark.node.cluster.exchange;

import java.util.List;

/**
 * A member's own report of how far its disk has come. A later state of that disk includes every
 * earlier report; a disk that went back in time does not.
 *
 * @param starts the latest processes that ran on the disk, ending with the one that reports
 * @param admissionIndex the configuration that the member was admitted under, or {@link #FOUNDER}
 * @param membersIndex the latest configuration in which the process knows itself to be a member
 * @param heldIndex a log index that is committed, and flushed to the disk
 * @param serial counts the reports of the process
 */
public record Sighting(
    String clusterId,
    List<Start> starts,
    long admissionIndex,
    long membersIndex,
    long heldIndex,
    long serial) {

  /** Precedes every configuration, including the founders' own. */
  public static final long FOUNDER = -2;

  /** Keeps a brief probe within one packet. */
  public static final int STARTS_MAX = 10;

  /**
   * @param nonce identifies a process
   * @param index where the log ended when the process began
   */
  public record Start(long nonce, long index) {}

  public Sighting {
    starts = List.copyOf(starts);
    if (starts.isEmpty()) {
      throw new IllegalArgumentException("a sighting names no process");
    }
  }

  /** Returns whether the other report is of a state that this disk has never been in or past. */
  public boolean lacks(Sighting seen) {
    if (!isSameMember(seen)) {
      return false;
    }
    return isSameProcess(seen) ? seen.serial > serial : seen.heldIndex > indexAfter(seen);
  }

  /** Returns whether each report lacks the other, so that the member has had two histories. */
  public boolean contradicts(Sighting other) {
    return lacks(other) && other.lacks(this);
  }

  public boolean isSameProcess(Sighting other) {
    return starts.getLast().nonce() == other.starts.getLast().nonce();
  }

  /** Returns whether the other report is from a process that is known to have run on this disk. */
  public boolean knowsProcessOf(Sighting other) {
    return isSameMember(other) && positionOf(other) >= 0;
  }

  /**
   * Returns where the log ended once an earlier process had stopped. One that isn't listed must
   * have run before all that are. The log's present end proves nothing, because an older copy that
   * runs grows again.
   */
  public long indexAfter(Sighting earlier) {
    return starts.get(positionOf(earlier) + 1).index();
  }

  /** A node that rejoins owes nothing to the earlier member of its name. */
  private boolean isSameMember(Sighting seen) {
    return clusterId.equals(seen.clusterId) && seen.membersIndex > admissionIndex;
  }

  private int positionOf(Sighting other) {
    return starts.stream().map(Start::nonce).toList().indexOf(other.starts.getLast().nonce());
  }
}
