package io.tidemark.node.namespace.mark;

import io.tidemark.core.command.Command;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.Lines;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.RefHold;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.register.RegisterCommand;
import io.tidemark.core.register.RegisterOutcome;
import io.tidemark.core.restore.RestoreCommand.ResumeMatching;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.cluster.peer.Peers;
import io.tidemark.node.issue.StoredNamespaces;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.namespace.mark.MarkService.LineEnd;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Shows and ends the holds that a restore puts on namespaces. */
public final class HoldService {

  /** The maximum page size. */
  public static final int PAGE_MAX = 1_000;

  /** How many IDs a request to resume may name. */
  public static final int RESUME_IDS_MAX = RegisterCommand.Resume.MARKS_MAX;

  private final ClientCommands commands;
  private final Peers peers;
  private final ClusterState state;
  private final LeaderRanges leader;
  private final InstantSource wall;
  private final LineEnds ends;
  private final PatternResumes patterns;

  public HoldService(
      ClientCommands commands,
      Peers peers,
      ClusterState state,
      LeaderRanges leader,
      InstantSource wall,
      SequencePrinting printing) {
    this.commands = commands;
    this.peers = peers;
    this.state = state;
    this.leader = leader;
    this.wall = wall;
    this.ends = new LineEnds(printing);
    this.patterns = new PatternResumes(commands, state, ends);
  }

  /**
   * Returns whether a namespace is held, and where its lines end.
   *
   * @param limit 1 to {@link #PAGE_MAX}
   * @param pageToken the previous page's {@link Hold#nextPageToken}
   */
  public Hold hold(
      RequestContext context, NamespaceName name, int limit, Optional<String> pageToken) {
    commands.requireReady();
    return state
        .during(context)
        .read(view -> {
          NamespaceRecord namespace = StoredNamespaces.require(view, context.tenant(), name);
          return RestoreHistory.isHeld(view, namespace)
              ? ends.page(view, namespace, Math.clamp(limit, 1, PAGE_MAX), pageToken)
              : new Hold(false, RefHold.of(view).holds(namespace), List.of(), Optional.empty());
        });
  }

  /**
   * Ends a hold.
   *
   * @param after the last IDs that were handed out, at most one per line. Other lines continue at
   *     their marks
   * @param nothingElseIssued the caller's statement that those marks are right. Without it, each
   *     open line needs a last ID or an import
   * @param dryRun whether to only check the request
   * @return the lines of those IDs
   */
  public List<LineEnd> resume(
      RequestContext context,
      NamespaceName name,
      List<String> after,
      boolean nothingElseIssued,
      boolean dryRun) {
    commands.requireReady();
    NamespaceRecord namespace =
        state.read(view -> StoredNamespaces.require(view, context.tenant(), name));
    List<LastId> lasts =
        state.readLocal(
            view -> after.stream().map(id -> LastId.parse(view, namespace, id)).toList());
    List<LineEnd> lines = state.readLocal(view -> checked(view, namespace, lasts));
    for (LastId last : lasts) {
      // The leader holds a range only of a line that isn't on hold, and its mark is then ahead.
      if (leader
          .position(namespace, last.span().label())
          .filter(line -> line.inRange() && line.next() < last.mark())
          .isPresent()) {
        throw notOnHold(namespace, last);
      }
    }
    if (!nothingElseIssued) {
      List<String> unstated =
          state
              .during(context)
              .read(view -> UnstatedLines.of(view, namespace, lasts, wall.millis()));
      if (!unstated.isEmpty()) {
        throw UnstatedLines.refusal(name, unstated);
      }
    }
    if (dryRun) {
      return lines;
    }
    Command command =
        new RegisterCommand.Resume(
            name,
            namespace.generation(),
            lasts.stream().map(last -> last.value(namespace)).toList());
    var committed = commands.untilDecided(context, command, RegisterOutcome.Resumed.class);
    peers.applied(committed.position(), MarkService.IN_FORCE_MILLIS_MAX).join();
    if (committed.outcome().wasHeld()) {
      return lines;
    }
    // The command was ignored. If another request resumed it first, the marks may be too low.
    return state.read(view -> checked(view, namespace, lasts));
  }

  /**
   * Ends the holds of the namespaces that match a pattern.
   *
   * @param dryRun whether to only report what would happen
   */
  public PatternResumes.Sequences resumeMatching(
      RequestContext context, ResumeMatching command, boolean dryRun) {
    return patterns.resume(context, command, dryRun);
  }

  /** Returns the lines of the IDs, unless the IDs contradict each other or the register. */
  private List<LineEnd> checked(View view, NamespaceRecord namespace, List<LastId> lasts) {
    boolean held = RestoreHistory.isHeld(view, namespace);
    Set<List<String>> lines = new HashSet<>();
    for (LastId last : lasts) {
      if (!lines.add(List.of(last.series(), last.span().label().value()))) {
        throw LastId.invalid(
            last.id(), "is the second ID of its period and series; give only the highest");
      }
      LineKey key = Lines.key(view, namespace, last.series(), last.span().label());
      LineRecord line = key == null ? null : view.table(LineRecord.TABLE).get(key);
      long mark = line == null ? 0 : line.highWaterMark();
      if (!held && mark < last.mark()) {
        throw notOnHold(namespace, last);
      }
      if (held && mark > last.mark()) {
        throw ProblemException.refused(
            Problem.Code.MARK_NOT_RAISED,
            "%s is not the last ID of its line, whose next value is already %d; give a later ID, or leave it out"
                .formatted(last.id(), mark));
      }
      String invalid =
          held
              ? last.value(namespace).invalidIn(namespace, view.cluster().replicatedTimeMillis())
              : null;
      if (invalid != null) {
        throw LastId.invalid(last.id(), "can't have been issued: " + invalid);
      }
    }
    return lasts.stream().map(last -> ends.after(view, namespace, last, last.mark())).toList();
  }

  private static ProblemException notOnHold(NamespaceRecord namespace, LastId last) {
    return ProblemException.refused(
        Problem.Code.MARK_NOT_RAISED,
        "%s is not on hold, so resuming does not move it past %s; use POST /v1/namespaces/%s/continue"
            .formatted(namespace.name(), last.id(), namespace.name()));
  }

  /**
   * The state of a hold.
   *
   * @param refsHeld whether it issues plain IDs, but refuses new refs, keys and transactions
   * @param lines one page of the lines; empty if the namespace is not held
   * @param nextPageToken empty on the last page
   */
  public record Hold(
      boolean held, boolean refsHeld, List<LineEnd> lines, Optional<String> nextPageToken) {}
}
