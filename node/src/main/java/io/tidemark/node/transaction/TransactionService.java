package io.tidemark.node.transaction;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionCommand.Place;
import io.tidemark.core.transaction.TransactionCommand.Wanted;
import io.tidemark.core.transaction.TransactionItem;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionOutcome.TransactionStored;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.issue.support.RandomBits;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.DiskGuard;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.log.TenantShares;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.Transactions;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens and ends transactions through the replicated log. Every command is idempotent, so it can be
 * proposed again after a lost response.
 */
public final class TransactionService implements Transactions {

  /** The maximum number of proposals when a period keeps ending in between. */
  private static final int ATTEMPTS_MAX = 3;

  /** The suggested wait at the transaction limit, after which some have probably been deleted. */
  private static final int RETRY_AFTER_SECONDS = 3_600;

  private final ClientCommands commands;
  private final StateReader state;
  private final QuorumRead quorumRead;
  private final LeaderTracker leaderTracker;
  private final TenantShares shares;
  private final DiskGuard disk;
  private final TransactionIds ids;
  private final AttemptCheck attempts;
  private final ScopeCheck scopes;
  private final ItemPlaces places;
  private final TransactionPrinting printing;

  /**
   * @param generator issues IDs without checking permissions or quotas; blocks
   */
  public TransactionService(
      ClientCommands commands,
      StateReader state,
      QuorumRead quorumRead,
      LeaderTracker leaderTracker,
      TenantShares shares,
      DiskGuard disk,
      SequencePrinting printing,
      RandomBits random,
      Function<IssueRequest, Result<IssuedIds>> generator) {
    this.places = new ItemPlaces(state, generator);
    this.commands = commands;
    this.state = state;
    this.quorumRead = quorumRead;
    this.leaderTracker = leaderTracker;
    this.shares = shares;
    this.disk = disk;
    this.attempts = new AttemptCheck(state, quorumRead, leaderTracker);
    this.scopes = new ScopeCheck(state, quorumRead, leaderTracker);
    this.ids = new TransactionIds(random);
    this.printing = new TransactionPrinting(printing);
  }

  @Override
  public Result<TransactionStatus> reserve(RequestContext context, OpenRequest opening) {
    return switch (idOf(context, opening)) {
      case Result.Failure<String>(Problem problem) -> Result.failure(problem);
      case Result.Success<String>(String id) -> admitAndReserve(context, id, opening);
    };
  }

  private Result<String> idOf(RequestContext context, OpenRequest opening) {
    if (opening.items().isEmpty()) {
      Problem tooNew = places.refusalBelowRegistry("reserving nothing");
      if (tooNew != null) {
        return Result.failure(tooNew);
      }
      if (!(opening.name() instanceof Name.Given)) {
        // No key from a client has a line break, so this one can't collide with a key for
        // /generate.
        return places.ownId(
            context,
            opening.name() instanceof Name.ByKey(String key)
                ? new Idempotency.ByKey("transactions\n" + key)
                : null);
      }
    }
    return Result.of(
        ids.idOf(
            opening.name(), context, state.read(view -> view.cluster().replicatedTimeMillis())));
  }

  private Result<TransactionStatus> admitAndReserve(
      RequestContext context, String id, OpenRequest opening) {
    if (state.read(view -> isKnown(view, new TransactionKey(context.tenant(), id)))) {
      return retryingOnPeriodEnd(
          () -> reserve(context, id, opening)); // A replay is not charged again.
    }
    Problem noRoom = lackOfRoom(context.tenant());
    if (noRoom != null) {
      // It may have been opened through another node.
      Problem readFailure = quorumRead.confirm(leaderTracker.deadlineNanos());
      if (readFailure != null) {
        return Result.failure(readFailure);
      }
      if (state.read(view -> isKnown(view, new TransactionKey(context.tenant(), id)))) {
        return retryingOnPeriodEnd(() -> reserve(context, id, opening));
      }
      return Result.failure(noRoom);
    }
    int count = Math.max(1, opening.items().stream().mapToInt(Item::count).sum());
    return switch (context.caller().quota().take(count)) {
      case Result.Failure<Long>(Problem problem) -> Result.failure(problem);
      case Result.Success<Long>(Long day) -> {
        Result<TransactionStatus> result = retryingOnPeriodEnd(() -> reserve(context, id, opening));
        if (!(result instanceof Result.Success<TransactionStatus>(TransactionStatus status))
            || status.replayed()) {
          context.caller().quota().refund(count, day);
        }
        yield result;
      }
    };
  }

  /** Returns why there is no room for a new transaction, or null. */
  private @Nullable Problem lackOfRoom(TenantId tenant) {
    Problem diskFull = disk.refusal();
    if (diskFull != null || !shares.isUsedUp(TenantShares.TRANSACTIONS, tenant)) {
      return diskFull;
    }
    return Problem.limited(
        "tenant %s has used up its share of the cluster's capacity for transactions; voided ones are deleted after a day if space is needed, committed ones with their documents; %s"
            .formatted(tenant, shares.advice()),
        RETRY_AFTER_SECONDS);
  }

  private static boolean isKnown(View view, TransactionKey key) {
    TransactionRecord known = view.table(TransactionRecord.TABLE).get(key);
    return known != null && known.stateAt(AgeRecord.servedMillis(view)) != TransactionState.EXPIRED;
  }

  private Result<TransactionStatus> reserve(
      RequestContext context, String id, OpenRequest opening) {
    List<Wanted> wanted = new ArrayList<>();
    for (Item item : opening.items()) {
      Result<Place> place = places.toOpen(context, item);
      if (place instanceof Result.Failure<Place>(Problem problem)
          && problem.code() == Problem.Code.NAMESPACE_NOT_FOUND) {
        // It may have just been created through another node.
        Problem readFailure = quorumRead.confirm(leaderTracker.deadlineNanos());
        place = readFailure == null ? places.toOpen(context, item) : Result.failure(readFailure);
      }
      switch (place) {
        case Result.Failure<Place>(Problem problem) -> {
          return Result.failure(problem);
        }
        case Result.Success<Place>(Place found) ->
            wanted.add(new Wanted(item.namespace(), item.count(), item.early(), found));
      }
    }
    return explained(
        decided(
            context,
            new TransactionCommand.Reserve(
                id, wanted, opening.ref(), opening.life().toMillis(), opening.compensations())),
        opening.items().stream().anyMatch(item -> item.date() != null));
  }

  @Override
  public Result<TransactionStatus> commit(
      RequestContext context, String id, boolean afterRestore, long attempt) {
    Result<TransactionStatus> result =
        scopes.guard(
            context,
            id,
            attempt,
            ScopeCheck.Action.COMMIT,
            (checked, scope) -> proposeCommit(context, id, afterRestore, checked, scope));
    // Below feature level 6 it can be opened again between the check and the commit. The caller
    // must still not take the numbers of that attempt for its own.
    return attempt != TransactionAttempts.NONE
            && result instanceof Result.Success<TransactionStatus>(TransactionStatus committed)
            && committed.attempt() != attempt
        ? Result.failure(Problem.of(TransactionAttempts.stale(id, attempt)))
        : result;
  }

  private Result<TransactionStatus> proposeCommit(
      RequestContext context, String id, boolean afterRestore, long attempt, IssueScope scope) {
    return retryingOnPeriodEnd(
        () ->
            switch (find(context, id)) {
              case Result.Failure<TransactionRecord>(Problem problem) -> Result.failure(problem);
              case Result.Success<TransactionRecord>(TransactionRecord known) ->
                  known.state() == TransactionState.UNKNOWN && !afterRestore
                      ? Result.failure(undecided(id))
                      : commit(context, known, attempt, scope);
            });
  }

  private static Problem undecided(String id) {
    return Problem.refused(
        Problem.Code.TRANSACTION_ENDED,
        "transaction %s was open when the cluster was restored, and may have got its numbers after the backup; if no document has them, commit it with after_restore, else void it"
            .formatted(id));
  }

  private Result<TransactionStatus> commit(
      RequestContext context, TransactionRecord known, long attempt, IssueScope scope) {
    return switch (places.toCommit(context, known)) {
      case Result.Failure<List<Place>>(Problem problem) -> Result.failure(problem);
      case Result.Success<List<Place>>(List<Place> found) ->
          explained(
              decided(context, new TransactionCommand.Commit(known.id(), found, attempt, scope)),
              known.items().stream()
                  .anyMatch(item -> !item.isAssigned() && !item.details().date().isEmpty()));
    };
  }

  /**
   * If the caller chose the date, a period that is not open is no matter of clocks, and a retry
   * won't help.
   */
  private static Result<TransactionStatus> explained(
      Result<TransactionStatus> result, boolean dated) {
    return dated
            && isUntimely(result)
            && result instanceof Result.Failure<TransactionStatus>(Problem problem)
        ? Result.failure(Problem.refused(Problem.Code.PERIOD_NOT_OPEN, problem.detail()))
        : result;
  }

  @Override
  public Result<TransactionStatus> annul(
      RequestContext context, String id, String reason, long attempt) {
    IssueScope scope = ScopeCheck.scopeOf(context.caller());
    Problem refusal =
        switch (find(context, id)) {
          case Result.Failure<TransactionRecord>(Problem problem) ->
              problem.code() == Problem.Code.TRANSACTION_NOT_FOUND ? null : problem;
          case Result.Success<TransactionRecord>(TransactionRecord known) -> {
            // Below feature level 6 the command can't carry the scope.
            Rejected denied = scope.refusal(known, "voiding");
            yield denied == null ? null : Problem.of(denied);
          }
        };
    IssueScope stated = attempts.isReplicated() ? scope : IssueScope.UNSTATED;
    return refusal != null
        ? Result.failure(refusal)
        : attempts.guard(
            context,
            id,
            attempt,
            checked -> decided(context, new TransactionCommand.Annul(id, reason, checked, stated)));
  }

  @Override
  public Result<TransactionStatus> cancel(RequestContext context, String id, String reason) {
    return switch (find(context, id)) {
      case Result.Failure<TransactionRecord>(Problem problem) -> Result.failure(problem);
      case Result.Success<TransactionRecord> _ ->
          scopes.guard(
              context,
              id,
              TransactionAttempts.NONE,
              ScopeCheck.Action.CANCEL,
              (_, scope) -> decided(context, new TransactionCommand.Cancel(id, reason, scope)));
    };
  }

  @Override
  public Result<TransactionStatus> get(RequestContext context, String id) {
    Problem readFailure = quorumRead.confirm(leaderTracker.deadlineNanos());
    if (readFailure != null) {
      return Result.failure(readFailure);
    }
    return switch (find(context, id)) {
      case Result.Failure<TransactionRecord>(Problem problem) -> Result.failure(problem);
      case Result.Success<TransactionRecord>(TransactionRecord known) ->
          Result.of(state.read(view -> printing.status(view, context.tenant(), known, true)));
    };
  }

  @Override
  public Result<List<NamespaceName>> namespaces(RequestContext context, String id) {
    return switch (find(context, id)) {
      case Result.Failure<TransactionRecord>(Problem problem) ->
          problem.retryable() ? Result.failure(problem) : Result.of(List.of());
      case Result.Success<TransactionRecord>(TransactionRecord known) ->
          Result.of(known.items().stream().map(TransactionItem::namespace).distinct().toList());
    };
  }

  @Override
  public Result<Page> list(
      RequestContext context,
      @Nullable TransactionState wanted,
      @Nullable NamespaceName namespace,
      int limit,
      Optional<String> pageToken) {
    Optional<TransactionQuery.Position> after = pageToken.flatMap(TransactionQuery.Position::parse);
    if (pageToken.isPresent() && after.isEmpty()) {
      return Result.failure(
          Problem.refused(
              Problem.Code.PAGE_TOKEN_INVALID,
              "'%s' is not a page token of this API; take next_page_token of the page before"
                  .formatted(pageToken.get())));
    }
    Problem readFailure = quorumRead.confirm(leaderTracker.deadlineNanos());
    if (readFailure != null) {
      return Result.failure(readFailure);
    }
    TransactionQuery query =
        new TransactionQuery(context.caller(), wanted, namespace, limit, after);
    return state.read(view -> query.page(view, printing));
  }

  /**
   * Looks up a transaction, falling back to a linearizable read if the local state may be stale.
   */
  private Result<TransactionRecord> find(RequestContext context, String id) {
    Optional<TransactionRecord> known = Optional.empty();
    if (TransactionKey.isId(id)) {
      TransactionKey key = new TransactionKey(context.tenant(), id);
      known = readLocal(key);
      // An id that is expired or only voided here may have been opened through another node.
      if (known
          .filter(row -> row.wasOpened() && row.state() != TransactionState.EXPIRED)
          .isEmpty()) {
        Problem readFailure = quorumRead.confirm(leaderTracker.deadlineNanos());
        if (readFailure != null) {
          return Result.failure(readFailure);
        }
        known = readLocal(key);
      }
    }
    return known.isPresent()
        ? Result.of(known.get())
        : Result.failure(
            TransactionIds.missing(id, state.read(view -> view.cluster().replicatedTimeMillis())));
  }

  private Optional<TransactionRecord> readLocal(TransactionKey key) {
    return state.read(view -> Optional.ofNullable(view.table(TransactionRecord.TABLE).get(key)));
  }

  /** Retries if a period ended between the lookup and the commit. */
  private static Result<TransactionStatus> retryingOnPeriodEnd(
      Supplier<Result<TransactionStatus>> attempt) {
    Result<TransactionStatus> result = attempt.get();
    for (int tries = 1; tries < ATTEMPTS_MAX && isUntimely(result); tries++) {
      result = attempt.get();
    }
    return result;
  }

  private static boolean isUntimely(Result<TransactionStatus> result) {
    return result instanceof Result.Failure<TransactionStatus>(Problem problem)
        && problem.code() == Problem.Code.CLOCK_OUT_OF_BOUNDS
        && problem.effect() == Problem.Effect.REFUSED;
  }

  private Result<TransactionStatus> decided(RequestContext context, Command command) {
    Result<TransactionStored> decision =
        commands.untilDecided(
            context,
            command,
            (outcome, position) -> outcome instanceof TransactionStored stored ? stored : null);
    return switch (decision) {
      case Result.Failure<TransactionStored>(Problem problem) -> Result.failure(problem);
      case Result.Success<TransactionStored>(
              TransactionStored(TransactionRecord now, boolean replayed)) ->
          statusOf(context, now, replayed);
    };
  }

  /**
   * Formats the result. This node may not have applied the command or the latest rule yet, and
   * catches up if necessary.
   */
  private Result<TransactionStatus> statusOf(
      RequestContext context, TransactionRecord now, boolean replayed) {
    Optional<TransactionStatus> status =
        state.read(
            view ->
                TransactionPrinting.isKnownTo(view, context.tenant(), now)
                    ? Optional.of(printing.status(view, context.tenant(), now, replayed))
                    : Optional.empty());
    if (status.isPresent()) {
      return Result.of(status.get());
    }
    Problem readFailure = quorumRead.confirm(leaderTracker.deadlineNanos());
    return readFailure == null
        ? Result.of(state.read(view -> printing.status(view, context.tenant(), now, replayed)))
        : Result.failure(Problem.unknown(readFailure.code(), readFailure.detail(), true));
  }
}
