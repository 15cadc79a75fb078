package io.tidemark.node.peer;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.config.Zones;
import org.jspecify.annotations.Nullable;

/**
 * The status of one member, as reported by it or as known locally.
 *
 * @param httpAddress null if the member did not respond
 * @param raftRole {@code leader}, {@code follower}, {@code candidate} or {@code listener}; null if
 *     it did not respond
 * @param leader the leader that the member knows; null if none or unknown
 * @param term -1 if unknown
 * @param commitIndex -1 if unknown
 * @param appliedIndex -1 if unknown
 * @param version null if unknown
 * @param ready whether it can issue IDs
 * @param trouble why it is not ready; empty if it is ready or the reason is unknown
 * @param clockMillis its wall clock at the time the status requests were sent, accurate to half the
 *     round trip; -1 if unknown
 * @param vitals null if unknown
 * @param awaitsRejoin whether an empty node waits to join in the place of this member, which counts
 *     as down
 */
public record MemberStatus(
    NodeName name,
    Role role,
    State state,
    String raftAddress,
    @Nullable String httpAddress,
    @Nullable String raftRole,
    @Nullable NodeName leader,
    long term,
    long commitIndex,
    long appliedIndex,
    @Nullable String version,
    boolean ready,
    String trouble,
    long clockMillis,
    @Nullable Vitals vitals,
    boolean awaitsRejoin) {

  /** Creates the status of a member that does not wait to be rejoined. */
  public MemberStatus(
      NodeName name,
      Role role,
      State state,
      String raftAddress,
      @Nullable String httpAddress,
      @Nullable String raftRole,
      @Nullable NodeName leader,
      long term,
      long commitIndex,
      long appliedIndex,
      @Nullable String version,
      boolean ready,
      String trouble,
      long clockMillis,
      @Nullable Vitals vitals) {
    this(
        name,
        role,
        state,
        raftAddress,
        httpAddress,
        raftRole,
        leader,
        term,
        commitIndex,
        appliedIndex,
        version,
        ready,
        trouble,
        clockMillis,
        vitals,
        false);
  }

  /** Returns whether the member responded and is ready to issue IDs. */
  public boolean serves() {
    return state == State.UP && ready;
  }

  /** Returns whether the member is drained or stopping. */
  public boolean isDraining() {
    return vitals != null && vitals.draining();
  }

  /** Returns the member's zone settings; none if it did not respond or predates zones. */
  public Zones zones() {
    return vitals == null || vitals.zones() == null ? Zones.NONE : vitals.zones();
  }

  /** The member's role in the quorum. */
  public enum Role {
    VOTER,
    LISTENER
  }

  /** Whether the member responds. */
  public enum State {
    UP,
    DOWN,
    UNKNOWN
  }
}
