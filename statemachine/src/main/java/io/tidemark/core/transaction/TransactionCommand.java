package io.tidemark.core.transaction;

import io.tidemark.core.command.Command;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.document.OnceCommand;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import java.util.List;
import java.util.Set;

/** What becomes of numbers that belong together; decided by {@link TransactionRules}. */
public sealed interface TransactionCommand extends Command {

  /** The most namespaces of one transaction. */
  int ITEMS_MAX = 16;

  /** The most numbers of one namespace in a transaction. */
  int COUNT_MAX = 1_000;

  /** The transaction's id, which its callers choose. */
  String id();

  /** Why it shall end so; may be empty. */
  default String reason() {
    return "";
  }

  /** The only attempt that the command may act on, or {@link TransactionAttempts#NONE}. */
  default long attempt() {
    return TransactionAttempts.NONE;
  }

  @Override
  default int featureLevel() {
    return TransactionAttempts.featureLevel(attempt());
  }

  /**
   * A period, as the proposer's time zone tables have it.
   *
   * @param window {@link TimeWindow#EMPTY} without reset
   */
  record Place(PeriodLabel label, TimeWindow window) {}

  /**
   * Numbers that are wanted.
   *
   * @param early whether they are wanted at once, and not with the commit
   * @param place the present period
   */
  record Wanted(NamespaceName namespace, int count, boolean early, Place place) {}

  /**
   * Opens a transaction; the same again is the same.
   *
   * @param ttlMillis how long it may stay open
   * @param compensations to be called if it is voided or expires, the last one first; no two alike
   */
  record Reserve(
      String id, List<Wanted> wanted, String ref, long ttlMillis, List<Compensation> compensations)
      implements TransactionCommand {

    public Reserve {
      wanted = List.copyOf(wanted);
      compensations = List.copyOf(compensations);
    }

    /** Without compensations. */
    public Reserve(String id, List<Wanted> wanted, String ref, long ttlMillis) {
      this(id, wanted, ref, ttlMillis, List.of());
    }

    boolean isWithinBounds() {
      return !wanted.isEmpty()
          && wanted.size() <= ITEMS_MAX
          && wanted.stream().allMatch(item -> item.count() > 0 && item.count() <= COUNT_MAX)
          && ref.length() <= OnceCommand.BindRef.REF_LENGTH_MAX
          && ttlMillis > 0
          && ttlMillis <= TransactionRecord.OPEN_MILLIS_MAX
          && Set.copyOf(compensations).size() == compensations.size();
    }

    /** Whether it would have opened the transaction; how long it may stay open doesn't count. */
    boolean asksFor(TransactionRecord known) {
      boolean same = known.ref().equals(ref) && known.items().size() == wanted.size();
      for (int i = 0; same && i < wanted.size(); i++) {
        TransactionItem item = known.items().get(i);
        same =
            item.namespace().equals(wanted.get(i).namespace())
                && item.count() == wanted.get(i).count()
                && item.early() == wanted.get(i).early();
      }
      return same;
    }
  }

  /**
   * Makes the numbers those of documents, and gives those that were only promised.
   *
   * @param places the present periods of the transaction's items, in their order
   */
  record Commit(String id, List<Place> places, long attempt) implements TransactionCommand {

    public Commit {
      places = List.copyOf(places);
    }

    /** For whichever attempt is current. */
    public Commit(String id, List<Place> places) {
      this(id, places, TransactionAttempts.NONE);
    }
  }

  /**
   * Ends a transaction that is open, or will never begin.
   *
   * @param scope where the caller may issue. It can void only transactions within this scope, and
   *     that includes one that is opened later
   */
  record Annul(String id, String reason, long attempt, IssueScope scope)
      implements TransactionCommand {

    /** For whichever attempt is current; if there is none yet, it binds only the caller. */
    public Annul(String id, String reason) {
      this(id, reason, TransactionAttempts.NONE, IssueScope.UNSTATED);
    }

    @Override
    public int featureLevel() {
      return scope.isStated() ? FeatureLevel.REGISTRY : TransactionAttempts.featureLevel(attempt);
    }
  }

  /** Says that the documents of a committed transaction are void. */
  record Cancel(String id, String reason) implements TransactionCommand {}
}
