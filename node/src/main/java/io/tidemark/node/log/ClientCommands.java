package io.tidemark.node.log;

import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.command.Reply;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.lease.LeaseCommand;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.series.SeriesCommand;
import io.tidemark.core.state.View;
import io.tidemark.core.tenant.TenantCommand;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.replica.apply.Trial;
import io.tidemark.store.ScratchTables;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * Proposes commands on behalf of clients and returns their outcomes. A command that is rejected or
 * stays undecided throws a {@link ProblemException}. Blocks; thread-safe.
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
          RejectionReason.TIME_HELD, // Refused before the rules could recognize the retry.
          RejectionReason.MARK_NOT_RAISED);

  private final Proposer proposer;
  private final LeaderTracker leaderTracker;
  private final Function<Entry, List<Reply>> trial;
  private final IntConsumer requireLevel;

  /** Creates an instance for a node without a copy of the state, which can't try commands. */
  public ClientCommands(Proposer proposer, LeaderTracker leaderTracker) {
    this(proposer, leaderTracker, _ -> List.of(), _ -> {});
  }

  /** Creates an instance for a member, which proposes nothing above the cluster's feature level. */
  public ClientCommands(Proposer proposer, LeaderTracker leaderTracker, ClusterState state) {
    this(
        proposer,
        leaderTracker,
        entry -> state.readLocal(view -> Trial.apply(view, entry)),
        needed -> state.requireFeatureLevel(needed, level -> FeatureLevel.tooLow(needed, level)));
  }

  private ClientCommands(
      Proposer proposer,
      LeaderTracker leaderTracker,
      Function<Entry, List<Reply>> trial,
      IntConsumer requireLevel) {
    this.proposer = proposer;
    this.leaderTracker = leaderTracker;
    this.trial = trial;
    this.requireLevel = requireLevel;
  }

  /** The outcome of a successful command, and its position in the log, which a dry run lacks. */
  public record Committed<O extends Outcome>(O outcome, LogPosition position) {}

  /** Returns whether this process is registered, so that it can propose. */
  public boolean isReady() {
    return !proposer.incarnation().equals(IncarnationNumber.NONE);
  }

  /** Refuses the request unless this process can propose. */
  public void requireReady() {
    if (!isReady()) {
      throw ProblemException.unavailable(Problem.Code.NOT_READY, "the node is starting");
    }
  }

  /** Proposes a command without retrying. */
  public <O extends Outcome> Committed<O> proposeWithoutRetry(
      RequestContext context, Command command, Class<O> expected) {
    return execute(context, command, expected, () -> proposer.propose(command, context).join());
  }

  /**
   * Retries a command until it is decided or the change timeout expires. Every attempt has the same
   * nonce, so the state machine recognizes a change that it has already made.
   */
  public <O extends Outcome> Committed<O> untilDecided(
      RequestContext context, Command command, Class<O> expected) {
    return execute(context, command, expected, () -> decided(context, command, true));
  }

  /**
   * Retries a command only until it may have taken effect, or the change timeout expires. For a
   * command that must not be applied twice, because the repeat would undo intervening changes.
   */
  public <O extends Outcome> Committed<O> untilProposed(
      RequestContext context, Command command, Class<O> expected) {
    return execute(context, command, expected, () -> decided(context, command, false));
  }

  /**
   * Returns the outcome that a command would have on this node's state, without proposing it. That
   * is a read, so call it inside {@link ClusterState#gated}.
   */
  public <O extends Outcome> O dryRun(RequestContext context, Command command, Class<O> expected) {
    requireReady();
    return expected.cast(accepted(tryLocally(context, command)));
  }

  /**
   * Returns what a query would find after a command, without proposing it. This is the dry run of a
   * change whose response is read from the state.
   */
  public <T> T readAfterDryRun(
      RequestContext context, Command command, ClusterState state, Function<View, T> query) {
    requireReady();
    Entry entry = proposer.entryOf(command, context);
    return state.readLocal(view -> {
      ScratchTables scratch = new ScratchTables(view);
      accepted(Trial.applyTo(scratch, entry));
      return query.apply(scratch);
    });
  }

  /**
   * Returns the state as it would be after some commands, for the dry run of a later one. Each read
   * tries them again, and throws if one is refused.
   */
  public ClusterState assume(ClusterState state, List<Assumption> assumptions) {
    requireReady();
    List<Entry> entries =
        assumptions.stream().map(each -> proposer.entryOf(each.command(), each.context())).toList();
    return state.changedBy(view -> {
      ScratchTables scratch = new ScratchTables(view);
      entries.forEach(entry -> accepted(Trial.applyTo(scratch, entry)));
      return scratch;
    });
  }

  /** Returns an instance whose dry runs see an {@linkplain #assume assumed} state. */
  public ClientCommands tryingOn(ClusterState assumed) {
    return new ClientCommands(proposer, leaderTracker, assumed.ungated());
  }

  private static Outcome accepted(List<Reply> replies) {
    Outcome outcome = replies.getFirst().outcome();
    if (outcome instanceof Outcome.Rejected rejected) {
      throw ProblemException.of(rejected);
    }
    return outcome;
  }

  private <O extends Outcome> Committed<O> execute(
      RequestContext context, Command command, Class<O> expected, Supplier<Proposal> proposing) {
    if (context.dryRun()) {
      return new Committed<>(dryRun(context, command, expected), LogPosition.NOTHING);
    }
    requireReady();
    if (!isFrequent(command)) {
      // The log would reject it too, but an older member halts at a value that it can't decode.
      requireLevel.accept(command.featureLevel());
      tryLocally(context, command);
    }
    context.running().beginChange();
    Proposal proposal =
        leaderTracker.isLost()
            ? new Proposal.Refused(
                "no leader is known; a majority of the members must be reachable")
            : proposing.get();
    return switch (proposal) {
      case Proposal.Decided(_, Outcome.Rejected rejected, _) -> throw ProblemException.of(rejected);
      case Proposal.Decided(LogPosition position, Outcome outcome, _) -> {
        if (!expected.isInstance(outcome)) {
          throw new IllegalStateException(
              "%s had the unexpected outcome %s".formatted(command, outcome));
        }
        yield new Committed<>(expected.cast(outcome), position);
      }
      case Proposal.Refused(String detail) ->
          throw undecided(context, Problem.unavailable(Undecided.codeOf(detail), detail));
      case Proposal.Unknown(String detail) ->
          throw undecided(context, Problem.unknown(Undecided.codeOf(detail), detail, true));
    };
  }

  private static ProblemException undecided(RequestContext context, Problem problem) {
    return new ProblemException(
        Undecided.isOverload(problem) ? context.running().refuse(problem) : problem);
  }

  /** Returns whether the command is sent too often to apply it twice. */
  private static boolean isFrequent(Command command) {
    return switch (command) {
      case IdempotentCommand.Execute execute -> isFrequent(execute.command());
      case LineCommand.ReserveRange _,
          SeriesCommand.Take _,
          IdempotentCommand.BindRef _,
          IdempotentCommand.BindId _,
          IdempotentCommand.KeepIds _,
          TransactionCommand.Reserve _,
          TransactionCommand.Commit _,
          CompensationCommand.Register _,
          CompensationCommand.BeginCall _,
          CompensationCommand.EndCall _,
          AccessCommand.TakeQuota _,
          TenantCommand.PurgeRows _,
          LeaseCommand _ ->
          true;
      default -> false;
    };
  }

  private List<Reply> tryLocally(RequestContext context, Command command) {
    try {
      return trial.apply(proposer.entryOf(command, context));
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
    long changeDeadline = leaderTracker.changeDeadlineNanos();
    // Long enough for one slow put. The change timeout is meant to outlast an election.
    long outageDeadline = leaderTracker.deadlineNanos();
    boolean unknown = false;
    while (true) {
      Proposal proposal =
          leaderTracker.await(proposer.attempt(command, nonce, context), changeDeadline);
      if (proposal instanceof Proposal.Decided decided) {
        return unknown ? afterUnknown(decided) : decided;
      }
      unknown |= proposal instanceof Proposal.Unknown;
      boolean ends =
          (unknown && !repeatable)
              || (isRefusedByArchive(proposal) && leaderTracker.millisUntil(outageDeadline) <= 0);
      if (ends
          || leaderTracker.isLost()
          || leaderTracker.millisUntil(changeDeadline) <= RETRY_MILLIS) {
        return unknown && proposal instanceof Proposal.Refused(String detail)
            ? new Proposal.Unknown(detail)
            : proposal;
      }
      LockSupport.parkNanos(RETRY_MILLIS * 1_000_000);
    }
  }

  private static boolean isRefusedByArchive(Proposal proposal) {
    return proposal instanceof Proposal.Refused(String detail)
        && Undecided.codeOf(detail) == Problem.Code.ARCHIVE_UNAVAILABLE;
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
