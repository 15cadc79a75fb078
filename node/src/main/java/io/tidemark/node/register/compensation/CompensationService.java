package io.tidemark.node.register.compensation;

import io.tidemark.access.Permission;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.compensation.CompensationOutcome.CompensationStored;
import io.tidemark.core.compensation.CompensationRecord;
import io.tidemark.core.compensation.CompensationState;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionScope;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.register.transaction.ScopeCheck;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Manages compensations: HTTP calls that undo a transaction's effects in other systems. Every
 * method is idempotent and can be retried on any node.
 */
public final class CompensationService {

  /** The maximum page size. */
  public static final int PAGE_MAX = 1_000;

  private final ClientCommands commands;
  private final ClusterState state;
  private final ScopeCheck scopes;

  public CompensationService(ClientCommands commands, ClusterState state) {
    this.commands = commands;
    this.state = state;
    this.scopes = new ScopeCheck(state.ungated());
  }

  /**
   * Adds a compensation to an open transaction, unless it already has the same one.
   *
   * @param attempt the attempt that the transaction must be in, or {@link TransactionAttempts#NONE}
   */
  public CompensationStatus register(
      RequestContext context, String transaction, Compensation call, long attempt) {
    ScopeCheck.Checked checked = scopes.check(context, transaction, attempt);
    return decided(
        context,
        new CompensationCommand.Register(
            transaction, call, checked.attempt(), checked.scope().patterns()));
  }

  /** Schedules an immediate call of a compensation that is dead or backing off after a failure. */
  public CompensationStatus retry(RequestContext context, String id) {
    // The core accepts this, because its command may be the repetition of one that led to success.
    if (find(context, id, Permission.MANAGE).phase() == Phase.DONE) {
      throw ProblemException.refused(
          Problem.Code.COMPENSATION_CONFLICT,
          "compensation %s has already succeeded, and is not called again".formatted(id));
    }
    return manage(context, id, key -> new CompensationCommand.Retry(key.saga(), key.step()));
  }

  /** Marks a compensation as unnecessary or as performed manually. */
  public CompensationStatus dismiss(RequestContext context, String id, String reason) {
    var _ = find(context, id, Permission.MANAGE);
    return manage(
        context, id, key -> new CompensationCommand.Dismiss(key.saga(), key.step(), reason));
  }

  /**
   * Proposes a command for a compensation that was found. Its id names one attempt of one
   * transaction, so its scope can't change before the command is applied.
   */
  private CompensationStatus manage(
      RequestContext context, String id, Function<CompensationKey, CompensationCommand> command) {
    return decided(
        context, command.apply(CompensationKey.parse(context.tenant(), id).orElseThrow()));
  }

  /** Returns the status of a compensation. */
  public CompensationStatus get(RequestContext context, String id) {
    return find(context, id, Permission.READ, Permission.ISSUE);
  }

  /**
   * Reads a compensation, if the caller has one of the permissions for its transaction. It may have
   * been added after the request was authorized.
   */
  private CompensationStatus find(RequestContext context, String id, Permission... anyOf) {
    CompensationKey key =
        CompensationKey.parse(context.tenant(), id).orElseThrow(() -> unknown(id));
    return state.read(view -> {
      CompensationRecord known = view.table(CompensationRecord.TABLE).get(key);
      if (known == null) {
        throw unknown(id);
      }
      TransactionScope scope = scope(view, context.tenant(), known);
      if (!context.caller().mayReach(scope, anyOf)) {
        throw ProblemException.refused(
            Problem.Code.NOT_ALLOWED,
            "the transaction of compensation %s needs the permission %s for %s"
                .formatted(id, anyOf[0].word(), scope.describe()));
      }
      return status(view, key, known, true);
    });
  }

  private static ProblemException unknown(String id) {
    return ProblemException.refused(
        Problem.Code.COMPENSATION_NOT_FOUND, "compensation %s does not exist".formatted(id));
  }

  /**
   * Returns the scope of the compensation's transaction, or none if the compensation doesn't exist.
   * It is used for authorization, and never changes.
   */
  public TransactionScope scope(RequestContext context, String id) {
    return state.read(view ->
        CompensationKey.parse(context.tenant(), id)
            .map(key -> view.table(CompensationRecord.TABLE).get(key))
            .map(known -> scope(view, context.tenant(), known))
            .orElse(TransactionScope.NONE));
  }

  static TransactionScope scope(View view, TenantId tenant, CompensationRecord known) {
    TransactionRecord transaction =
        view.table(TransactionRecord.TABLE).get(new TransactionKey(tenant, known.transaction()));
    return transaction == null ? TransactionScope.NONE : transaction.scope();
  }

  /**
   * Lists the compensations that the caller may read, grouped by transaction.
   *
   * @param phase a filter; null for all
   * @param transaction a filter; null for all
   * @param failing whether to list only those that {@linkplain FailingCalls keep failing}
   * @param limit 1 to {@link #PAGE_MAX}
   * @param pageToken the previous page's {@link Page#nextPageToken}
   */
  public Page list(
      RequestContext context,
      @Nullable Phase phase,
      @Nullable String transaction,
      boolean failing,
      int limit,
      Optional<String> pageToken) {
    Optional<CompensationKey> after =
        pageToken.flatMap(text -> CompensationKey.parse(context.tenant(), text));
    if (pageToken.isPresent() && after.isEmpty()) {
      throw ProblemException.invalidPageToken(pageToken.get());
    }
    return state
        .during(context)
        .read(view -> page(view, context.caller(), phase, transaction, failing, limit, after));
  }

  private static Page page(
      View view,
      Caller caller,
      @Nullable Phase phase,
      @Nullable String transaction,
      boolean failing,
      int limit,
      Optional<CompensationKey> after) {
    List<CompensationStatus> found = new ArrayList<>();
    BiPredicate<CompensationKey, CompensationRecord> visitor =
        (key, known) -> {
          if (after.filter(last -> last.compareTo(key) >= 0).isEmpty()
              && (!failing || FailingCalls.isFailing(known))) {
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
    } else if (failing) {
      FailingCalls.scan(view, caller.tenant(), visitor);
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
    return caller.mayReach(scope(view, caller.tenant(), known), Permission.READ);
  }

  private CompensationStatus decided(RequestContext context, CompensationCommand command) {
    var stored = commands.untilDecided(context, command, CompensationStored.class).outcome();
    if (command instanceof CompensationCommand.Register
        && stored.compensation().state() == CompensationState.WAITING) {
      // The transaction is open, even if this node hasn't applied its opening yet.
      return status(Phase.REGISTERED, stored.key(), stored.compensation(), stored.replayed());
    }
    return state
        .ungated()
        .readLocal(view -> status(view, stored.key(), stored.compensation(), stored.replayed()));
  }

  private static CompensationStatus status(
      View view, CompensationKey key, CompensationRecord known, boolean replayed) {
    return status(phase(view, key, known), key, known, replayed);
  }

  private static CompensationStatus status(
      Phase phase, CompensationKey key, CompensationRecord known, boolean replayed) {
    return new CompensationStatus(
        key.id(),
        known.transaction(),
        key.step(),
        phase,
        known.call(),
        known.schedule().attempts(),
        known.state() == CompensationState.PENDING && !known.schedule().underway()
            ? Optional.of(Instant.ofEpochMilli(known.schedule().dueMillis()))
            : Optional.empty(),
        known.result().status(),
        known.result().detail(),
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

  /** The progress of a compensation. */
  public enum Phase {
    /** Its transaction is undecided. */
    REGISTERED,
    /** The call is scheduled or in progress. */
    PENDING,
    DONE,
    /** It failed too often and needs an operator. */
    DEAD,
    DISMISSED
  }

  /**
   * The status of a compensation.
   *
   * @param step 1 for the first one registered, which is called last
   * @param attempts the number of calls started
   * @param next the time of the next call; empty if unknown or if a call is in progress
   * @param status the HTTP status of the last response; 0 if there was none
   * @param detail why the last call failed or the compensation was dismissed; may be empty
   * @param by the principal that retried or dismissed it; may be empty
   * @param replayed whether the request was a replay and changed nothing
   */
  public record CompensationStatus(
      String id,
      String transaction,
      int step,
      Phase phase,
      Compensation call,
      int attempts,
      Optional<Instant> next,
      int status,
      String detail,
      Instant changed,
      String by,
      boolean replayed) {}

  /**
   * A page of compensations.
   *
   * @param nextPageToken empty on the last page
   */
  public record Page(List<CompensationStatus> compensations, Optional<String> nextPageToken) {}
}
