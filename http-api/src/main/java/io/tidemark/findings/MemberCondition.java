package io.tidemark.findings;

import io.tidemark.http.api.cluster.Member;

/** Whether a member does its job. The findings and all commands judge a member by this. */
public enum MemberCondition {
  READY,
  /** Taken out of service by an operator, or stopping. */
  DRAINED,
  UNREADY,
  SILENT,
  /** Silent, and an empty node waits to take its place. */
  AWAITS_REJOIN;

  /** Judges a member. One that is up and reports no readiness is ready. */
  public static MemberCondition of(Member member) {
    if (Boolean.TRUE.equals(member.awaitsRejoin())) {
      return AWAITS_REJOIN;
    }
    if (!"up".equals(member.state())) {
      return SILENT;
    }
    if (member.draining()) {
      return DRAINED;
    }
    boolean troubled = member.trouble() != null && !member.trouble().isEmpty();
    return Boolean.FALSE.equals(member.ready()) || troubled ? UNREADY : READY;
  }

  /** Returns whether the member is out of service although nobody asked for that. */
  public boolean isFault() {
    return this != READY && this != DRAINED;
  }
}
