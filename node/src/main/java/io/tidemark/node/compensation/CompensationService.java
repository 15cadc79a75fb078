package io.tidemark.node.compensation;

import io.tidemark.access.Permission;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.compensation.CompensationOutcome;
import io.tidemark.core.compensation.CompensationRecord;
import io.tidemark.core.compensation.CompensationState;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionItem;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.Compensations;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import io.tidemark.node.transaction.ScopeCheck;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads compensations, and changes them through the replicated log. */
public final class CompensationService implements Compensations {

  private final ClientCommands commands;
  private final StateReader state;
  private final QuorumRead quorumRead;
  private final LeaderTracker leaderTracker;
  private final ScopeCheck scopes;

  public CompensationService(
      ClientCommands commands,
      StateReader state,
      QuorumRead quorumRead,
      LeaderTracker leaderTracker) {
    this.commands = commands;
    this.state = state;
    this.quorumRead = quorumRead;
    this.leaderTracker = leaderTracker;
    this.scopes = new ScopeCheck(state, quorumRead, leaderTracker);
  }

  @Override
  public Result<CompensationStatus> register(
      RequestContext context, String transaction, Compensation call, long attempt) {
    return scopes.guard(
        context,
        transaction,
        attempt,
        ScopeCheck.Action.ADD_COMPENSATION,
        (checked, scope) ->
            decided(
                context,
                new CompensationCommand.Register(transaction, call, checked, scope.patterns())));
  }

  @Override
  public Result<CompensationStatus> retry(RequestContext context, String id) {
    return manage(context, id, key -> new CompensationCommand.Retry(key.saga(), key.step()));
  }

  @Override
  public Result<CompensationStatus> dismiss(RequestContext context, String id, String reason) {
    return manage(
        context, id, key -> new CompensationCommand.Dismiss(key.saga(), key.step(), reason));
  }

  /**
   * Proposes a command only for a compensation that exists. Its id names one attempt of one
   * transaction, so its namespaces can't change before the command is applied.
   */
  private Result<CompensationStatus> manage(
      RequestContext context, String id, Function<CompensationKey, CompensationCommand> command) {
    Result<CompensationStatus> found = find(context, id, List.of(Permission.MANAGE));
    return found instanceof Result.Success<CompensationStatus>
        ? decided(context, command.apply(CompensationKey.parse(context.tenant(), id).orElseThrow()))
        : found;
  }

  @Override
  public Result<CompensationStatus> get(RequestContext context, String id) {
    return find(context, id, List.of(Permission.READ, Permission.ISSUE));
  }

  /**
   * Reads a compensation, if the caller has one of the permissions in each of its namespaces. It
   * may have been added after the request was authorized.
   */
  private Result<CompensationStatus> find(
      RequestContext context, String id, List<Permission> permissions) {
    CompensationKey key = CompensationKey.parse(context.tenant(), id).orElse(null);
    if (key == null) {
      return unknown(id);
    }
    Problem readFailure = quorumRead.confirm(leaderTracker.deadlineNanos());
    if (readFailure != null) {
      return Result.failure(readFailure);
    }
    return state.read(
        view -> {
          CompensationRecord known = view.table(CompensationRecord.TABLE).get(key);
          if (known == null) {
            return unknown(id);
          }
          for (NamespaceName name : namespaces(view, context, known)) {
            if (permissions.stream().noneMatch(each -> context.caller().may(each, name))) {
              return Result.failure(
                  Problem.refused(
                      Problem.Code.NOT_ALLOWED,
                      "%s has no permission %s for namespace %s"
                          .formatted(
                              context.caller().principal(), permissions.getFirst().word(), name)));
            }
          }
          return Result.of(status(view, key, known, true));
        });
  }

  private static Result<CompensationStatus> unknown(String id) {
    return Result.failure(
        Problem.refused(
            Problem.Code.COMPENSATION_NOT_FOUND, "compensation %s does not exist".formatted(id)));
  }

  @Override
  public Result<List<NamespaceName>> namespaces(RequestContext context, String id) {
    Problem readFailure = quorumRead.confirm(leaderTracker.deadlineNanos());
    return readFailure == null
        ? Result.of(
            state.read(
                view ->
                    CompensationKey.parse(context.tenant(), id)
                        .map(key -> view.table(CompensationRecord.TABLE).get(key))
                        .map(known -> namespaces(view, context, known))
                        .orElse(List.of())))
        : Result.failure(readFailure);
  }

  private static List<NamespaceName> namespaces(
      View view, RequestContext context, CompensationRecord known) {
    TransactionRecord transaction =
        view.table(TransactionRecord.TABLE)
            .get(new TransactionKey(context.tenant(), known.transaction()));
    return transaction == null
        ? List.of()
        : transaction.items().stream().map(TransactionItem::namespace).distinct().toList();
  }

  @Override
  public Result<Page> list(
      RequestContext context,
      @Nullable Phase phase,
      @Nullable String transaction,
      int limit,
      Optional<String> pageToken) {
    Optional<CompensationKey> after =
        pageToken.flatMap(text -> CompensationKey.parse(context.tenant(), text));
    if (pageToken.isPresent() && after.isEmpty()) {
      return Result.failure(
          Problem.refused(
              Problem.Code.PAGE_TOKEN_INVALID,
              "'%s' is not a page token of this API; take next_page_token of the page before"
                  .formatted(pageToken.get())));
    }
    Problem readFailure = quorumRead.confirm(leaderTracker.deadlineNanos());
    return readFailure == null
        ? state.read(
            view -> Result.of(page(view, context.caller(), phase, transaction, limit, after)))
        : Result.failure(readFailure);
  }

  private static Page page(
      View view,
      Caller caller,
      @Nullable Phase phase,
      @Nullable String transaction,
      int limit,
      Optional<CompensationKey> after) {
    List<CompensationStatus> found = new ArrayList<>();
    BiPredicate<CompensationKey, CompensationRecord> visitor =
        (key, known) -> {
          if (after.filter(last -> last.compareTo(key) >= 0).isEmpty()) {
            CompensationStatus status = status(view, key, known, true);
            if ((phase == null || status.phase() == phase) && isVisibleTo(view, caller, known)) {
              found.add(status);
            }
          }
          return found.size() <= limit;
        };
    CompensationKey first = after.orElse(CompensationKey.first(caller.tenant()));
    if (transaction != null) {
      TransactionRecord stored =
          TransactionKey.isId(transaction)
              ? view.table(TransactionRecord.TABLE)
                  .get(new TransactionKey(caller.tenant(), transaction))
              : null;
      if (stored != null && !stored.saga().isEmpty()) {
        CompensationRecord.scan(view, caller.tenant(), stored.saga(), visitor);
      }
    } else if (phase == Phase.DEAD) {
      view.table(CompensationRecord.DEAD)
          .scanGroup(
              first,
              key -> key.tenant().equals(caller.tenant()),
              (key, row) -> {
                CompensationRecord dead = view.table(CompensationRecord.TABLE).get(key);
                return dead == null || visitor.test(key, dead);
              });
    } else {
      view.table(CompensationRecord.TABLE)
          .scanGroup(first, key -> key.tenant().equals(caller.tenant()), visitor);
    }
    boolean more = found.size() > limit;
    return new Page(
        found.stream().limit(limit).toList(),
        more ? Optional.of(found.get(limit - 1).id()) : Optional.empty());
  }

  private static boolean isVisibleTo(View view, Caller caller, CompensationRecord known) {
    return namespaces(view, new RequestContext(caller, ""), known).stream()
        .allMatch(namespace -> caller.may(Permission.READ, namespace));
  }

  private Result<CompensationStatus> decided(RequestContext context, CompensationCommand command) {
    return commands.untilDecided(
        context,
        command,
        (outcome, position) ->
            outcome
                    instanceof
                    CompensationOutcome.CompensationStored(
                        CompensationKey key,
                        CompensationRecord known,
                        boolean replayed)
                ? state.read(view -> status(view, key, known, replayed))
                : null);
  }

  private static CompensationStatus status(
      View view, CompensationKey key, CompensationRecord known, boolean replayed) {
    return new CompensationStatus(
        key.id(),
        known.transaction(),
        key.step(),
        phase(view, key, known),
        known.call(),
        known.attempts(),
        known.state() == CompensationState.PENDING && !known.underway()
            ? Optional.of(Instant.ofEpochMilli(known.dueMillis()))
            : Optional.empty(),
        known.status(),
        known.detail(),
        Instant.ofEpochMilli(known.changedMillis()),
        known.by(),
        replayed);
  }

  private static Phase phase(View view, CompensationKey key, CompensationRecord known) {
    return switch (known.state()) {
      case WAITING -> {
        TransactionRecord transaction =
            view.table(TransactionRecord.TABLE)
                .get(new TransactionKey(key.tenant(), known.transaction()));
        TransactionState now =
            transaction == null
                ? TransactionState.EXPIRED
                : transaction.stateAt(AgeRecord.servedMillis(view));
        yield now == TransactionState.OPEN || now == TransactionState.UNKNOWN
            ? Phase.REGISTERED
            : Phase.PENDING;
      }
      case PENDING -> Phase.PENDING;
      case DONE -> Phase.DONE;
      case DEAD -> Phase.DEAD;
      case DISMISSED -> Phase.DISMISSED;
    };
  }
}
