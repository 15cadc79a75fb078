package io.tidemark.tools.tenant;

import java.time.Duration;
import java.util.function.Consumer;

/** Reports how a purge advances, or that it doesn't. Times are measured from the start. */
final class PurgeProgress {
  private static final Duration LINE_INTERVAL = Duration.ofSeconds(4);
  private static final Duration WARN_AFTER = Duration.ofSeconds(30);
  private static final Duration GIVE_UP_AFTER = Duration.ofMinutes(10);

  private final Consumer<String> out;
  private long rows = -1;
  private Duration advancedAt = Duration.ZERO;
  private Duration printedAt = WARN_AFTER.negated();

  PurgeProgress(Consumer<String> out) {
    this.out = out;
  }

  void erased(Duration now, long total) {
    if (total > rows) {
      rows = total;
      advancedAt = now;
      print(now, LINE_INTERVAL, "purging: %d rows erased".formatted(total));
    } else if (hasPassed(WARN_AFTER, advancedAt, now)) {
      print(
          now,
          WARN_AFTER,
          ("no progress for %d s; another purge may be ahead ('tidemark tenant list --state"
                  + " purging'), or else see 'tidemark cluster health' and the leader's log")
              .formatted(now.minus(advancedAt).toSeconds()));
    }
  }

  void unavailable(Duration now, String reason) {
    print(now, LINE_INTERVAL, "waiting for the cluster: " + reason);
  }

  boolean isStuck(Duration now) {
    return hasPassed(GIVE_UP_AFTER, advancedAt, now);
  }

  private void print(Duration now, Duration interval, String line) {
    if (hasPassed(interval, printedAt, now)) {
      printedAt = now;
      out.accept(line);
    }
  }

  private static boolean hasPassed(Duration time, Duration since, Duration now) {
    return now.minus(since).compareTo(time) >= 0;
  }
}
