package io.tidemark.node.cluster.leadership;

/** How long a leader waits before it counts as sick. An election timeout over 2 s lengthens all. */
record Timeouts(long electionMillisMax) {

  long logHangsMillis() {
    return scaled(ProgressWatch.HUNG_MILLIS);
  }

  /** Applying gets longer, because it also pauses for a checkpoint or a change of keys. */
  long behindMillis() {
    return scaled(4_000);
  }

  long farBehindMillis() {
    return scaled(8_000);
  }

  /** Until then, a disk that seems to hang may just be very slow. */
  long stalledMillis() {
    return scaled(ProgressWatch.STALLED_MILLIS);
  }

  long unacknowledgedMillis() {
    return scaled(5_000);
  }

  long cutOffMillis() {
    return scaled(3_000);
  }

  private long scaled(long millis) {
    return Math.max(millis, millis * electionMillisMax / ProgressWatch.HUNG_MILLIS);
  }
}
