package io.tidemark.redis.keyspace;

import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.api.namespace.CounterStatus;
import io.tidemark.node.service.request.Problem;

/**
 * Suggests the CLI commands to run when a key can't be created or set. {@code SET} takes the last
 * number that was used, while {@code start} and {@code raise} take the next one, so the commands
 * are printed in full.
 */
public final class SetAdvice {

  private SetAdvice() {}

  /** Returns the error for {@code SET key last} that {@link CounterRaise} did not confirm. */
  public static String existing(CounterStatus stored, long last) {
    String refusal =
        "ERR namespace %s exists, and SET can't give it that value, because numbers could repeat; "
            .formatted(stored.name());
    Problem unfit = PlainRule.unfit(stored);
    if (unfit != null) {
      return refusal + unfit.detail();
    }
    long mark = PlainRule.mark(stored);
    return refusal
        + (PlainRule.issuesFromMark(stored)
            ? "its next number is %d, which is already above %d".formatted(mark, last)
            : PlainRule.floor(stored) > last
                ? "it already starts at or was raised to %d, which is above %d"
                    .formatted(PlainRule.floor(stored), last)
                : "%d may have been issued, and every node now continues above %d"
                    .formatted(last, mark));
  }

  /** Returns the command that creates a key or a hash. */
  static String create(NamespaceKey key, SequenceRule rule) {
    if (rule.hasUnprintedSeries()) {
      return command("put", key, "kind=sequence series_counter=unprinted");
    }
    long start = rule.start();
    String from = start == SequenceRule.DEFAULT.start() ? "" : " start=" + start;
    return command("put", key, "kind=sequence mode=monotonic" + from);
  }

  /** Explains how to bring a deleted key back so that it issues nothing below {@code start}. */
  public static String undelete(NamespaceKey key, long start) {
    String advice = "use another key, or bring it back with: " + command("undelete", key, "");
    return start == SequenceRule.DEFAULT.start()
        ? advice
        : "%s; if it is then below %d, run: %s".formatted(advice, start, raise(key, start));
  }

  /** Returns the command that makes {@code next} the next number. */
  static String raise(NamespaceKey key, long next) {
    return command("raise", key, Long.toString(next));
  }

  private static String command(String verb, NamespaceKey key, String arguments) {
    String tenant = key.tenant().equals(TenantId.DEFAULT) ? "" : " --tenant " + key.tenant();
    String words = "%s %s".formatted(key.name(), arguments).strip();
    return "tidemark namespace %s %s%s".formatted(verb, words, tenant);
  }
}
