package io.tidemark.replica.apply;

import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Reply;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.value.LogPosition;
import java.util.List;
import java.util.function.Supplier;

/**
 * Port: is notified of applied entries, on the apply thread. It must be fast and must not throw: an
 * exception halts the node.
 */
public interface AppliedListener {

  /**
   * A replica that is behind commits several entries at once if they only issue IDs or keep time.
   * While it reports one of them, reads may already see the others. For any other entry, and at
   * every multiple of this interval, the state is exactly that after the reported entry.
   */
  int EXACT_INTERVAL = 16;

  /**
   * Called after an entry's store transaction has committed. Calls come in log order, and include
   * entries replayed at startup. This call returns before {@link #advanced} reports the position,
   * so code that sees the position can rely on it.
   *
   * @param replies one per command, in order
   */
  void applied(LogPosition position, Entry entry, List<Reply> replies);

  /**
   * Like {@link #applied}, but called for every entry, including those without commands.
   *
   * @param entry copies the entry's bytes, so a listener that doesn't need them costs nothing
   */
  default void logged(Supplier<AppliedEntry> entry, List<Reply> replies) {}

  /**
   * Called when the whole state was replaced: created empty or loaded from a snapshot at startup,
   * or installed from the leader's snapshot. {@link #applied} does not report the entries that the
   * snapshot covers. Called before {@link #advanced}.
   */
  void stateReplaced(ClusterRecord cluster);

  /**
   * Called when a configuration is in effect and durable, after {@link #advanced} has reported its
   * position. A configuration in a loaded or installed snapshot is only reported by {@link
   * #stateReplaced}.
   */
  void membersChanged(ClusterRecord cluster);

  /**
   * Called when the replica reports this position as applied and reads can see it. Called for every
   * entry, including those without commands, and whenever the state is replaced.
   */
  void advanced(LogPosition position);
}
