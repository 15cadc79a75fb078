package io.tidemark.node.register.transaction;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionCommand.Place;
import io.tidemark.core.transaction.TransactionCommand.Wanted;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionOutcome.TransactionStored;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionScope;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.issue.support.RandomBits;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.log.DiskGuard;
import io.tidemark.node.log.TenantShares;
import io.tidemark.node.register.document.BlockingDocuments;
import io.tidemark.node.register.document.CorrectsCheck;
import io.tidemark.node.register.document.MistakenRefs;
import io.tidemark.node.register.transaction.OpenRequest.Item;
import io.tidemark.node.register.transaction.OpenRequest.Name;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.IdQuota;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Ties IDs to the outcome of a caller's transaction. Every method is idempotent, so it can be
 * retried on any node after a lost response.
 */
public final class TransactionService {

  /** The maximum page size. */
  public static final int PAGE_MAX = 1_000;

  /** The maximum number of proposals when a period keeps ending in between. */
  private static final int ATTEMPTS_MAX = 3;

  /** The suggested wait at the transaction limit, after which some have probably been deleted. */
  private static final int RETRY_AFTER_SECONDS = 3_600;

  /** Refusals that catching up would not change. */
  private static final Set<Problem.Code> NOT_FROM_LAG =
      Set.of(
          Problem.Code.NO_QUORUM,
          Problem.Code.NOT_READY,
          Problem.Code.ARCHIVE_UNAVAILABLE,
          Problem.Code.NOT_ALLOWED);

  private final ClientCommands commands;
  private final ClusterState state;
  private final TenantShares shares;
  private final DiskGuard disk;
  private final TransactionIds ids;
  private final TransactionLookup lookup;
  private final ScopeCheck scopes;
  private final ItemPlaces places;
  private final ItemDates dates;
  private final CorrectsCheck corrects;
  private final TransactionPrinting printing;

  /**
   * @param generator issues IDs without checking permissions or quotas; blocks
   */
  public TransactionService(
      ClientCommands commands,
      ClusterState state,
      TenantShares shares,
      DiskGuard disk,
      SequencePrinting printing,
      RandomBits random,
      Function<IssueRequest, IssuedIds> generator) {
    // A change shows only the numbers in its reply, so its checks need not wait for the archive.
    this.places = new ItemPlaces(state.ungated(), generator);
    this.dates = new ItemDates(state.ungated(), new BlockingDocuments(state, printing));
    this.corrects = new CorrectsCheck(state, printing);
    this.commands = commands;
    this.state = state;
    this.shares = shares;
    this.disk = disk;
    this.lookup = new TransactionLookup(state.ungated());
    this.scopes = new ScopeCheck(state.ungated());
    this.ids = new TransactionIds(random);
    this.printing = new TransactionPrinting(printing);
  }

  /** Opens a transaction, or reopens one that expired. */
  public TransactionStatus reserve(RequestContext context, OpenRequest opening) {
    String id = idOf(context, opening);
    Supplier<TransactionStatus> proposal = () -> proposeOpening(context, id, opening);
    TransactionKey key = new TransactionKey(context.tenant(), id);
    if (!admitAsNew(key)) {
      return retryingOnPeriodEnd(proposal); // A replay is not charged again.
    }
    IdQuota quota = context.caller().quota();
    int count = Math.max(1, opening.items().stream().mapToInt(Item::count).sum());
    Result<Long> charged = quota.tryTake(count);
    if (!(charged instanceof Result.Success<Long>)
        && quota.isWithinRate()
        && state.ungated().read(view -> isKnown(view, key))) {
      return retryingOnPeriodEnd(proposal); // It was opened through another node.
    }
    long day = (charged == null ? quota.take(count) : charged).orThrow();
    try {
      TransactionStatus status = retryingOnPeriodEnd(proposal);
      if (status.replayed()) {
        quota.refund(count, day);
      }
      return status;
    } catch (ProblemException e) {
      quota.refund(count, day);
      throw e;
    }
  }

  private String idOf(RequestContext context, OpenRequest opening) {
    if (opening.items().isEmpty() && !(opening.name() instanceof Name.Given)) {
      // No key from a client has a line break, so this one can't collide with a key for /generate.
      return places.ownId(
          context,
          opening.name() instanceof Name.ByKey(String key)
              ? new Idempotency.ByKey("transactions\n" + key)
              : null);
    }
    return ids.idOf(opening.name(), context, state.replicatedMillis());
  }

  /** Returns false if the transaction exists already. Refuses a new one if there is no room. */
  private boolean admitAsNew(TransactionKey key) {
    if (state.ungated().readLocal(view -> isKnown(view, key))) {
      return false;
    }
    try {
      requireRoom(key.tenant());
      return true;
    } catch (ProblemException noRoom) {
      // It may have been opened through another node.
      if (state.read(view -> isKnown(view, key))) {
        return false;
      }
      throw noRoom;
    }
  }

  private void requireRoom(TenantId tenant) {
    disk.requireRoom();
    if (shares.isUsedUp(TenantShares.TRANSACTIONS, tenant)) {
      throw new ProblemException(
          Problem.limited(
              "tenant %s has used up its share of the cluster's capacity for transactions; voided ones are deleted after a day if space is needed, committed ones with their documents; %s"
                  .formatted(tenant, shares.advice()),
              RETRY_AFTER_SECONDS));
    }
  }

  private static boolean isKnown(View view, TransactionKey key) {
    TransactionRecord known = view.table(TransactionRecord.TABLE).get(key);
    return known != null && known.stateAt(AgeRecord.servedMillis(view)) != TransactionState.EXPIRED;
  }

  private TransactionStatus proposeOpening(RequestContext context, String id, OpenRequest opening) {
    TransactionKey key = new TransactionKey(context.tenant(), id);
    List<Wanted> wanted = new ArrayList<>();
    for (Item item : opening.items()) {
      Place place = placeOf(context, item);
      if (item.corrects() != null) {
        place =
            ItemPlaces.correcting(
                place,
                corrects.resolve(context.tenant(), item.corrects(), view -> isKnown(view, key)));
      }
      wanted.add(new Wanted(item.namespace(), item.count(), item.early(), place));
    }
    Optional<Problem> mistyped = dates.tooFarAhead(context, opening.items());
    if (mistyped.isPresent() && !state.ungated().read(view -> isKnown(view, key))) {
      throw new ProblemException(mistyped.get());
    }
    List<String> warnings = new ArrayList<>(places.warnings(context, opening.items()));
    List<String> whileOpen = dates.warnings(context, opening);
    Command command = ScopeCheck.opening(context.caller(), id, wanted, opening);
    boolean dated = opening.items().stream().anyMatch(item -> item.date() != null);
    TransactionStatus status = decidedInPeriod(context, command, opening.items(), dated);
    List<String> ignored =
        status.replayed() ? ItemDates.ignored(opening.items(), status) : List.of();
    warnings.addAll(ignored);
    if (!status.replayed()) {
      nameWarning(opening.name()).ifPresent(warnings::add);
    }
    if (status.state() == TransactionState.OPEN && ignored.isEmpty()) {
      warnings.addAll(whileOpen);
    }
    return status.withWarnings(warnings);
  }

  private static Optional<String> nameWarning(OpenRequest.Name name) {
    if (name instanceof OpenRequest.Name.Given(String id)) {
      return MistakenRefs.warning("transaction id", id);
    }
    return name instanceof OpenRequest.Name.ByKey(String key)
        ? MistakenRefs.warning("idempotency key", key)
        : Optional.empty();
  }

  private Place placeOf(RequestContext context, Item item) {
    try {
      return places.toOpen(context, item);
    } catch (ProblemException e) {
      if (!e.isRefusal(Problem.Code.NAMESPACE_NOT_FOUND)) {
        throw e;
      }
      state.catchUp(); // It may have just been created through another node.
      return places.toOpen(context, item);
    }
  }

  /**
   * Commits a transaction and returns its numbers, which now belong to documents.
   *
   * @param afterRestore for a transaction that was open when the cluster was restored: whether the
   *     caller has verified that the original cluster assigned it no numbers
   * @param attempt the only {@link TransactionStatus#attempt} to commit, or {@link
   *     TransactionAttempts#NONE}
   */
  public TransactionStatus commit(
      RequestContext context, String id, boolean afterRestore, long attempt) {
    ScopeCheck.Checked checked = scopes.check(context, id, attempt);
    return commitLastSeen(context, id, checked)
        .orElseGet(
            () -> retryingOnPeriodEnd(() -> commitCurrent(context, id, afterRestore, checked)));
  }

  /** Commits without a read. Returns empty if this node must catch up first. */
  private Optional<TransactionStatus> commitLastSeen(
      RequestContext context, String id, ScopeCheck.Checked checked) {
    try {
      // The command names the attempt that its places were made for, even if the request doesn't.
      return lookup
          .lastSeen(context.tenant(), id)
          .filter(row -> row.state() != TransactionState.UNKNOWN)
          .filter(row -> TransactionAttempts.refusal(row, checked.attempt()) == null)
          .map(row -> proposeCommit(context, row, row.attempt(), checked.scope()));
    } catch (ProblemException e) {
      if (e.problem().effect() != Problem.Effect.REFUSED
          || NOT_FROM_LAG.contains(e.problem().code())) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private TransactionStatus commitCurrent(
      RequestContext context, String id, boolean afterRestore, ScopeCheck.Checked checked) {
    TransactionRecord known = lookup.requireCurrent(context, id);
    Rejected stale = TransactionAttempts.refusal(known, checked.attempt());
    if (stale != null) {
      throw ProblemException.of(stale);
    }
    // The request may have been authorized by an earlier attempt, and placing generates IDs.
    Rejected denied = checked.scope().refusal(known, "committing");
    if (denied != null) {
      throw ProblemException.of(denied);
    }
    if (known.state() == TransactionState.UNKNOWN && !afterRestore) {
      throw ProblemException.refused(
          Problem.Code.TRANSACTION_ENDED,
          "transaction %s was open when the cluster was restored, and may have got its numbers after the backup; if no document has them, commit it with after_restore, else void it"
              .formatted(id));
    }
    return proposeCommit(context, known, checked.attempt(), checked.scope());
  }

  private TransactionStatus proposeCommit(
      RequestContext context, TransactionRecord known, long attempt, IssueScope scope) {
    List<Item> items = ItemDates.unassigned(known);
    List<Place> found = places.toCommit(context, known);
    return decidedInPeriod(
        context,
        new TransactionCommand.Commit(known.id(), found, attempt, scope),
        items,
        dates.mayClose(context, items));
  }

  /**
   * If the caller chose the date, a period that is not open is no matter of clocks, and the
   * caller's retry won't help.
   */
  private TransactionStatus decidedInPeriod(
      RequestContext context, Command command, List<Item> items, boolean dated) {
    try {
      return decided(context, command);
    } catch (ProblemException e) {
      if (e.isRefusal(Problem.Code.DATE_OUT_OF_ORDER)) {
        throw new ProblemException(dates.withBlockingDocument(context, items, e.problem()));
      }
      throw dated && e.isRefusal(Problem.Code.CLOCK_OUT_OF_BOUNDS)
          ? ProblemException.refused(Problem.Code.PERIOD_NOT_OPEN, e.problem().detail())
          : e;
    }
  }

  /**
   * Voids a transaction. If it was not opened yet, it can no longer be opened in the namespaces in
   * which the caller may issue.
   *
   * @param attempt the only {@link TransactionStatus#attempt} to void, or {@link
   *     TransactionAttempts#NONE}
   */
  public TransactionStatus voidTransaction(
      RequestContext context, String id, String reason, long attempt) {
    return proposeVoid(context, id, reason, attempt, false);
  }

  /** Like {@link #voidTransaction}, but spares a shared attempt. */
  public TransactionStatus voidUnlessShared(
      RequestContext context, String id, String reason, long attempt) {
    return proposeVoid(context, id, reason, attempt, true);
  }

  private TransactionStatus proposeVoid(
      RequestContext context, String id, String reason, long attempt, boolean unlessShared) {
    IssueScope scope = ScopeCheck.scopeOf(context.caller());
    if (!lookup.canBeSkipped(id)) {
      lookup.requireVoidable(context, id);
    }
    long checked = scopes.check(context, id, attempt).attempt();
    return decided(
        context, new TransactionCommand.VoidTransaction(id, reason, checked, scope, unlessShared));
  }

  /** Cancels a committed transaction, marking its documents as void. */
  public TransactionStatus cancel(RequestContext context, String id, String reason) {
    if (!lookup.canBeSkipped(id)) {
      var _ = lookup.require(context, id);
    }
    IssueScope scope = scopes.check(context, id, TransactionAttempts.NONE).scope();
    return decided(context, new TransactionCommand.Cancel(id, reason, scope));
  }

  /** Returns the status of a transaction. */
  public TransactionStatus get(RequestContext context, String id) {
    TransactionRecord known = lookup.requireCurrent(context, id);
    return state.readLocal(view -> printing.status(view, context.caller(), known, true));
  }

  /**
   * Returns the scope in which a change of a transaction must be authorized. There is none if it
   * doesn't exist, and may be none if the caller may issue everywhere.
   */
  public TransactionScope scope(RequestContext context, String id) {
    return lookup
        .toAuthorize(context.caller(), id)
        .map(TransactionRecord::scope)
        .orElse(TransactionScope.NONE);
  }

  /**
   * Lists transactions, ordered by id, except for a long history in an encrypted store.
   *
   * @param wanted a filter; null for all
   * @param namespace a filter; null for all that the caller may read
   * @param limit 1 to {@link #PAGE_MAX}
   * @param pageToken the previous page's {@link Page#nextPageToken}
   */
  public Page list(
      RequestContext context,
      @Nullable TransactionState wanted,
      @Nullable NamespaceName namespace,
      int limit,
      Optional<String> pageToken) {
    Optional<TransactionQuery.Position> after = pageToken.flatMap(TransactionQuery.Position::parse);
    if (pageToken.isPresent() && after.isEmpty()) {
      throw ProblemException.invalidPageToken(pageToken.get());
    }
    TransactionQuery query =
        new TransactionQuery(context.caller(), wanted, namespace, limit, after);
    return state.during(context).read(view -> query.page(view, printing));
  }

  /** Retries if a period or date ended between the lookup and the commit. */
  private TransactionStatus retryingOnPeriodEnd(Supplier<TransactionStatus> attempt) {
    for (int tries = 1; ; tries++) {
      try {
        return attempt.get();
      } catch (ProblemException e) {
        // A refusal that is blamed on the caller's date may be due to an undated item beside it.
        boolean mayHaveEnded =
            e.isRefusal(Problem.Code.CLOCK_OUT_OF_BOUNDS)
                || (tries == 1 && e.isRefusal(Problem.Code.PERIOD_NOT_OPEN));
        if (tries == ATTEMPTS_MAX || !mayHaveEnded) {
          throw e;
        }
        state.catchUp(); // A follower may not have applied the new time yet.
      }
    }
  }

  private TransactionStatus decided(RequestContext context, Command command) {
    var stored = commands.untilDecided(context, command, TransactionStored.class).outcome();
    if (command instanceof TransactionCommand.Reserve) {
      lookup.remember(context.tenant(), stored.transaction());
    }
    return statusOf(context, stored.transaction(), stored.replayed());
  }

  /**
   * Formats the result. This node may not have applied the command or the latest rule yet, and
   * catches up if necessary.
   */
  private TransactionStatus statusOf(
      RequestContext context, TransactionRecord now, boolean replayed) {
    Optional<TransactionStatus> status =
        state
            .ungated()
            .readLocal(view ->
                TransactionPrinting.isKnownTo(view, context.tenant(), now)
                    ? Optional.of(printing.status(view, context.caller(), now, replayed))
                    : Optional.empty());
    if (status.isPresent()) {
      return status.get();
    }
    try {
      return state.ungated().read(view -> printing.status(view, context.caller(), now, replayed));
    } catch (ProblemException e) {
      // The command is committed, so this must not look like a refusal.
      throw ProblemException.unknown(e.problem().code(), e.problem().detail(), true);
    }
  }

  /**
   * A page of transactions.
   *
   * @param nextPageToken empty on the last page
   */
  public record Page(List<TransactionStatus> transactions, Optional<String> nextPageToken) {}
}
