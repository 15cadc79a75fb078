package io.tidemark.node.cluster.leadership;

import io.tidemark.node.cluster.peer.MemberHealth;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.Set;

/** What makes a voter a worse leader than another, the gravest first. */
enum Defect {
  COMMITS_NOTHING,
  NO_SYNC_ARCHIVE,
  /** It applies entries seconds after the others. */
  APPLYING_BEHIND,
  /** Its log takes seconds to write. */
  LOG_BEHIND,
  /** Its network is broken, or was when it gave way within the last ten minutes. */
  CUT_OFF,
  DRAINED,
  NO_ASYNC_ARCHIVE,
  SLOW,
  OUTSIDE_ZONE;

  /** The greater of two voters lacks the gravest defect that they don't share. */
  static final Comparator<Set<Defect>> BETTER_IS_GREATER =
      (one, other) -> {
        for (Defect defect : values()) {
          if (one.contains(defect) != other.contains(defect)) {
            return one.contains(defect) ? -1 : 1;
          }
        }
        return 0;
      };

  boolean isGraverThan(Defect other) {
    return compareTo(other) < 0;
  }

  /** Returns the defects of disk and network that a member's own report shows. */
  static Set<Defect> reportedIn(MemberHealth report, Timeouts timeouts) {
    Set<Defect> defects = EnumSet.noneOf(Defect.class);
    // A member is also stalled while it waits for a sick leader, which is no defect of its own.
    long notAppliedMillis = report.stalled() ? report.slowApplyMillis() : 0;
    if (Math.max(report.logWaitMillis(), notAppliedMillis) >= timeouts.stalledMillis()) {
      defects.add(COMMITS_NOTHING);
    }
    if (report.logWaitMillis() >= timeouts.logHangsMillis()) {
      defects.add(LOG_BEHIND);
    }
    if (!report.soundNetwork()) {
      defects.add(CUT_OFF);
    }
    if (report.slow()) {
      defects.add(SLOW);
    }
    return defects;
  }
}
