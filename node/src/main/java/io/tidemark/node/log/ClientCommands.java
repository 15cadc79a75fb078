package io.tidemark.node.log;

import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.lease.LeaseCommand;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Proposes commands on behalf of clients and converts the outcomes to results. Blocks; thread-safe.
 *
 * <p>An entry that throws when it is applied halts every node. So all but the frequent commands are
 * first tried on this node's state, and a bug fails only its own request.
 */
public final class ClientCommands {

  private static final long RETRY_MILLIS = 50;

  /**
   * Rejections that may have been caused by an earlier attempt of the same command, if that attempt
   * took effect and another change followed.
   */
  private static final Set<RejectionReason> AMBIGUOUS =
      Set.of(
          RejectionReason.PRECONDITION_FAILED,
          RejectionReason.NAMESPACE_NOT_FOUND,
          RejectionReason.KEY_NOT_FOUND,
          RejectionReason.TENANT_NOT_FOUND,
          RejectionReason.DESTINATION_NOT_FOUND,
          RejectionReason.NOT_ALLOWED, // A key may have revoked itself.
          RejectionReason.MARK_NOT_RAISED);

  private final Proposer proposer;
  private final LeaderTracker leaderTracker;
  private final Consumer<Entry> trial;

  /** Creates an instance for a node without a copy of the state, which can't try commands. */
  public ClientCommands(Proposer proposer, LeaderTracker leaderTracker) {
    this(proposer, leaderTracker, _ -> {});
  }

  /**
   * Creates an instance that fails fast while no leader is known.
   *
   * @param trial applies an entry to this node's state, and discards the result
   */
  public ClientCommands(Proposer proposer, LeaderTracker leaderTracker, Consumer<Entry> trial) {
    this.proposer = proposer;
    this.leaderTracker = leaderTracker;
    this.trial = trial;
  }

  /**
   * Extracts a result from the outcome of a successful command.
   *
   * @param <T> the result type
   */
  @FunctionalInterface
  public interface OutcomeMapper<T> {
    /**
     * Converts the outcome.
     *
     * @param position the command's position in the log
     * @return null if the outcome does not belong to this kind of command
     */
    @Nullable T of(Outcome outcome, LogPosition position);
  }

  /** Returns why this process can't propose yet, or null if it can. */
  public @Nullable Problem unready() {
    return proposer.incarnation().equals(IncarnationNumber.NONE)
        ? Problem.unavailable(Problem.Code.NOT_READY, "the node is starting")
        : null;
  }

  /** Proposes a command without retrying. */
  public <T> Result<T> proposeWithoutRetry(
      RequestContext context, Command command, OutcomeMapper<T> mapper) {
    return execute(context, command, mapper, () -> proposer.propose(command, context).join());
  }

  /**
   * Retries a command until it is decided or the change timeout expires. Every attempt has the same
   * nonce, so the state machine recognizes a change that it has already made.
   */
  public <T> Result<T> untilDecided(
      RequestContext context, Command command, OutcomeMapper<T> mapper) {
    return execute(context, command, mapper, () -> decided(context, command, true));
  }

  /**
   * Retries a command only until it may have taken effect, or the change timeout expires. For a
   * command that must not be applied twice, because the repeat would undo intervening changes.
   */
  public <T> Result<T> untilProposed(
      RequestContext context, Command command, OutcomeMapper<T> mapper) {
    return execute(context, command, mapper, () -> decided(context, command, false));
  }

  private <T> Result<T> execute(
      RequestContext context,
      Command command,
      OutcomeMapper<T> mapper,
      Supplier<Proposal> proposing) {
    Problem unready = unready();
    if (unready != null) {
      return Result.failure(unready);
    }
    if (!isFrequent(command)) {
      tryLocally(context, command);
    }
    Proposal proposal =
        leaderTracker.isLost()
            ? new Proposal.Refused(
                "no leader is known; a majority of the members must be reachable")
            : proposing.get();
    return switch (proposal) {
      case Proposal.Decided(_, Outcome.Rejected rejected, _) ->
          Result.failure(Problem.of(rejected));
      case Proposal.Decided(LogPosition position, Outcome outcome, _) -> {
        T value = mapper.of(outcome, position);
        if (value == null) {
          throw new IllegalStateException(
              "%s had the unexpected outcome %s".formatted(command, outcome));
        }
        yield Result.of(value);
      }
      case Proposal.Refused(String detail) ->
          Result.failure(Problem.unavailable(Problem.Code.NO_QUORUM, detail));
      case Proposal.Unknown(String detail) ->
          Result.failure(Problem.unknown(Problem.Code.NO_QUORUM, detail, true));
    };
  }

  /** Returns whether applications send the command too often to apply it twice. */
  private static boolean isFrequent(Command command) {
    return switch (command) {
      case IdempotentCommand.Execute execute -> isFrequent(execute.command());
      case LineCommand.ReserveRange _,
          IdempotentCommand.BindRef _,
          IdempotentCommand.BindId _,
          IdempotentCommand.KeepIds _,
          TransactionCommand.Reserve _,
          TransactionCommand.Commit _,
          CompensationCommand.Register _,
          CompensationCommand.BeginCall _,
          CompensationCommand.EndCall _,
          AccessCommand.TakeQuota _,
          LeaseCommand _ ->
          true;
      default -> false;
    };
  }

  private void tryLocally(RequestContext context, Command command) {
    try {
      trial.accept(proposer.entryOf(command, context));
    } catch (RuntimeException | StackOverflowError e) {
      throw new IllegalStateException(
          "%s failed on this node's state, so it was not proposed and has changed nothing"
              .formatted(command.getClass().getSimpleName()),
          e);
    }
  }

  /**
   * Returns the decision, or {@link Proposal.Unknown} if an undecided attempt may have taken
   * effect.
   */
  private Proposal decided(RequestContext context, Command command, boolean repeatable) {
    long nonce = proposer.nextNonce();
    long deadline = leaderTracker.changeDeadlineNanos();
    boolean unknown = false;
    while (true) {
      Proposal proposal = proposer.propose(command, nonce, context).join();
      if (proposal instanceof Proposal.Decided decided) {
        return unknown ? afterUnknown(decided) : decided;
      }
      unknown |= proposal instanceof Proposal.Unknown;
      boolean ends = unknown && !repeatable;
      if (ends || leaderTracker.isLost() || leaderTracker.millisUntil(deadline) <= RETRY_MILLIS) {
        return unknown && proposal instanceof Proposal.Refused(String detail)
            ? new Proposal.Unknown(detail)
            : proposal;
      }
      LockSupport.parkNanos(RETRY_MILLIS * 1_000_000);
    }
  }

  private static Proposal afterUnknown(Proposal.Decided decided) {
    return decided.outcome() instanceof Outcome.Rejected rejected
            && AMBIGUOUS.contains(rejected.reason())
        ? new Proposal.Unknown(
            "an attempt got no response and may have taken effect; the next one was refused: "
                + rejected.detail())
        : decided;
  }
}
