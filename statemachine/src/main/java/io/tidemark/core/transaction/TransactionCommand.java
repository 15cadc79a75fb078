package io.tidemark.core.transaction;

import io.tidemark.core.command.Command;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import java.util.List;
import java.util.Set;

/** Commands on transactions, decided by {@link TransactionRules}. */
public sealed interface TransactionCommand extends Command {

  /** The maximum number of namespaces in a transaction. */
  int ITEMS_MAX = 16;

  /** The maximum count of numbers per namespace in a transaction. */
  int COUNT_MAX = 1_000;

  /** Returns the transaction's id, which the caller chooses. */
  String id();

  /** Returns the reason for voiding or cancelling; may be empty. */
  default String reason() {
    return "";
  }

  /** Returns the only attempt that the command may act on, or {@link TransactionAttempts#NONE}. */
  default long attempt() {
    return TransactionAttempts.NONE;
  }

  /**
   * Returns where the caller may issue. The id may name another transaction by the time that the
   * command is applied, so the node's permission check is not enough.
   */
  default IssueScope scope() {
    return IssueScope.UNSTATED;
  }

  @Override
  default int featureLevel() {
    return TransactionAttempts.featureLevel(attempt());
  }

  /**
   * Where an item's numbers come from: a period according to the proposer's time zone data.
   *
   * @param window {@link TimeWindow#EMPTY} without reset
   * @param dated whether the caller gave the date, which then also holds for the commit
   * @param ids the IDs that the proposer generated, unless the namespace is a sequence
   * @param dateEndMillis as in {@link LineCommand.ReserveRange}
   */
  record Place(
      PeriodLabel label,
      TimeWindow window,
      DocumentDetails details,
      boolean dated,
      List<String> ids,
      long dateEndMillis) {

    public Place {
      ids = List.copyOf(ids);
    }

    /** A place without a date, or with the caller's. */
    public Place(
        PeriodLabel label,
        TimeWindow window,
        DocumentDetails details,
        boolean dated,
        List<String> ids) {
      this(label, window, details, dated, ids, LineCommand.NO_DATE_END);
    }

    /** The current period of a sequence without series or printed dates. */
    public Place(PeriodLabel label, TimeWindow window) {
      this(label, window, DocumentDetails.NONE, false, List.of());
    }

    /** Returns the lowest feature level that supports it. */
    public int featureLevel() {
      if (dateEndMillis != LineCommand.NO_DATE_END) {
        return FeatureLevel.DATE_ENDS;
      }
      return Math.max(
          details.featureLevel(),
          dated || !ids.isEmpty() ? FeatureLevel.EXTENDED_ITEMS : FeatureLevel.TRANSACTIONS);
    }
  }

  /**
   * The numbers requested from one namespace.
   *
   * @param early whether they are assigned when the transaction opens, instead of at commit
   * @param place the current period
   */
  record Wanted(NamespaceName namespace, int count, boolean early, Place place) {}

  /**
   * Opens a transaction. Idempotent.
   *
   * @param ttlMillis how long it may stay open
   * @param compensations distinct calls, made in reverse order if it is voided or expires
   * @param scope where the caller may issue; it can't repeat or reopen a transaction outside it
   * @param owner as in {@link TransactionScope}. Unlike the scope, it is also stated while access
   *     isn't enforced
   */
  record Reserve(
      String id,
      List<Wanted> wanted,
      String ref,
      long ttlMillis,
      List<Compensation> compensations,
      IssueScope scope,
      IssueScope owner)
      implements TransactionCommand {

    public Reserve {
      wanted = List.copyOf(wanted);
      compensations = List.copyOf(compensations);
    }

    /** For a caller without a key. */
    public Reserve(
        String id,
        List<Wanted> wanted,
        String ref,
        long ttlMillis,
        List<Compensation> compensations) {
      this(id, wanted, ref, ttlMillis, compensations, IssueScope.UNSTATED, IssueScope.UNSTATED);
    }

    @Override
    public int featureLevel() {
      if (scope.isStated() || owner.isStated()) {
        return FeatureLevel.TRANSACTION_OWNERS;
      }
      return wanted.stream()
          .mapToInt(item -> item.place().featureLevel())
          .max()
          .orElse(FeatureLevel.EXTENDED_ITEMS);
    }

    boolean isWithinBounds() {
      return wanted.size() <= ITEMS_MAX
          && wanted.stream().allMatch(item -> item.count() > 0 && item.count() <= COUNT_MAX)
          && ref.length() <= IdempotentCommand.BindRef.REF_LENGTH_MAX
          && ttlMillis > 0
          && ttlMillis <= TransactionRecord.OPEN_MILLIS_MAX
          && Set.copyOf(compensations).size() == compensations.size();
    }

    /**
     * Returns whether this command matches an existing transaction, ignoring the TTL. An
     * application that sends today's date retries with another one after midnight.
     */
    boolean matches(TransactionRecord known, int featureLevel) {
      if (known.opening().origin() == TransactionRecord.Origin.IMPORTED) {
        return true; // The books don't say how it was requested.
      }
      boolean same =
          (known.isArchived() || known.opening().ref().equals(ref))
              && known.items().size() == wanted.size();
      for (int i = 0; same && i < wanted.size(); i++) {
        TransactionItem item = known.items().get(i);
        Place place = wanted.get(i).place();
        same =
            item.namespace().equals(wanted.get(i).namespace())
                && item.count() == wanted.get(i).count()
                && item.early() == wanted.get(i).early()
                && item.numbers().details().series().equals(place.details().series())
                && (place.details().corrects() == null
                    || place.details().corrects().equals(item.numbers().details().corrects()))
                && (!place.dated()
                    || featureLevel >= FeatureLevel.RETRIES_WITH_OTHER_DATES
                    || item.numbers().details().date().equals(place.details().date()));
      }
      return same;
    }
  }

  /**
   * Commits a transaction, and assigns the numbers for which only capacity was reserved.
   *
   * @param places the current period of each of the transaction's items, in order
   */
  record Commit(String id, List<Place> places, long attempt, IssueScope scope)
      implements TransactionCommand {

    public Commit {
      places = List.copyOf(places);
    }

    /** For a caller that may issue in every namespace. */
    public Commit(String id, List<Place> places, long attempt) {
      this(id, places, attempt, IssueScope.UNSTATED);
    }

    /** Applies to the first attempt. */
    public Commit(String id, List<Place> places) {
      this(id, places, TransactionAttempts.NONE);
    }

    @Override
    public int featureLevel() {
      int own =
          scope.isStated()
              ? FeatureLevel.SCOPED_COMMANDS
              : TransactionAttempts.featureLevel(attempt);
      return places.stream().mapToInt(Place::featureLevel).reduce(own, Math::max);
    }
  }

  /**
   * Voids an open transaction, or prevents one from being opened.
   *
   * @param scope where the caller may issue. It can void only transactions within this scope, and
   *     that includes one that is opened later
   * @param unlessShared whether to leave a {@linkplain TransactionRecord#isShared shared} attempt
   *     as it is
   */
  record VoidTransaction(
      String id, String reason, long attempt, IssueScope scope, boolean unlessShared)
      implements TransactionCommand {

    @Override
    public int featureLevel() {
      if (unlessShared) {
        return FeatureLevel.SHARED_ATTEMPTS;
      }
      return scope.isStated()
          ? FeatureLevel.SCOPED_VOIDS
          : TransactionAttempts.featureLevel(attempt);
    }
  }

  /** Marks the documents of a committed transaction as void. */
  record Cancel(String id, String reason, IssueScope scope) implements TransactionCommand {

    @Override
    public int featureLevel() {
      return scope.isStated() ? FeatureLevel.SCOPED_COMMANDS : FeatureLevel.TRANSACTIONS;
    }
  }
}
