package io.tidemark.node.namespace.mark;

import io.tidemark.core.line.BoundSkip;
import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.register.RegisterOutcome;
import io.tidemark.core.restore.RestoreCommand.ResumeMatching;
import io.tidemark.core.restore.ResumeRules;
import io.tidemark.core.state.View;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.request.RequestContext;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Ends the holds of a restore by pattern. */
public final class PatternResumes {

  /** Further sequences are only counted. */
  public static final int LISTED_MAX = 100;

  /**
   * The matching gapless sequences that were held.
   *
   * @param listed the first {@link #LISTED_MAX}, as they are afterwards
   */
  public record Sequences(int count, List<Sequence> listed) {}

  /**
   * A gapless sequence after the request.
   *
   * @param name as in a pattern
   * @param skipped how many values each line has skipped
   * @param nextId that of its newest line; null while it is held, and if it has a line per series
   */
  public record Sequence(String name, boolean held, long skipped, @Nullable String nextId) {}

  private record Before(RestoreHistory history, List<NamespaceRecord> held) {}

  private final ClientCommands commands;
  private final ClusterState state;
  private final LineEnds ends;

  PatternResumes(ClientCommands commands, ClusterState state, LineEnds ends) {
    this.commands = commands;
    this.state = state;
    this.ends = ends;
  }

  /** See {@link HoldService#resumeMatching}. */
  Sequences resume(RequestContext context, ResumeMatching command, boolean dryRun) {
    commands.requireReady();
    Before before =
        state.read(view ->
            new Before(
                RestoreHistory.of(view), ResumeRules.heldSequences(view, command.pattern())));
    Function<View, Sequences> report =
        view ->
            new Sequences(
                before.held().size(),
                before.held().stream()
                    .limit(LISTED_MAX)
                    .map(sequence -> describe(view, sequence, before.history()))
                    .toList());
    if (dryRun) {
      return commands.readAfterDryRun(context, command, state, report);
    }
    commands.untilDecided(context, command, RegisterOutcome.Resumed.class);
    return state.read(report);
  }

  private Sequence describe(View view, NamespaceRecord sequence, RestoreHistory before) {
    boolean held = RestoreHistory.isHeld(view, sequence);
    return new Sequence(
        NamespacePattern.of(sequence.key()).toString(),
        held,
        BoundSkip.between(view, sequence, before, RestoreHistory.of(view)).values(),
        held ? null : ends.nextId(view, sequence));
  }
}
