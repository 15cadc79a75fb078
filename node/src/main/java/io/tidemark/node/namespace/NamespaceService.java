package io.tidemark.node.namespace;

import io.tidemark.access.Permission;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.Precondition;
import io.tidemark.node.cluster.peer.Peers;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.issue.IssuingService;
import io.tidemark.node.log.Assumption;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.request.JobThread;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Creates, changes, deletes and undeletes namespaces through the replicated log. */
public final class NamespaceService {

  /** How long the response to a change waits for all members to apply it. */
  private static final long IN_FORCE_MILLIS_MAX = 1_000;

  private final ClientCommands commands;
  private final Peers peers;
  private final ClusterState state;
  private final NodeLimits limits;
  private final InstantSource wall;
  private final ConditionalChanges changes;
  private final ClosingCheck closings;

  public NamespaceService(
      ClientCommands commands,
      Peers peers,
      ClusterState state,
      JobThread scans,
      NodeLimits limits,
      InstantSource wall) {
    this(commands, peers, state, scans, limits, wall, new ConditionalChanges(state.ungated()));
  }

  private NamespaceService(
      ClientCommands commands,
      Peers peers,
      ClusterState state,
      JobThread scans,
      NodeLimits limits,
      InstantSource wall,
      ConditionalChanges changes) {
    this.commands = commands;
    this.peers = peers;
    this.state = state;
    this.limits = limits;
    this.wall = wall;
    this.closings = new ClosingCheck(state, scans);
    this.changes = changes;
  }

  /** Returns a service for dry runs that take another command as made. */
  public NamespaceService assuming(Assumption assumption) {
    ClusterState assumed = commands.assume(state, List.of(assumption));
    // Each read of that state tries the command again, so only the decision uses it.
    return new NamespaceService(
        commands.tryingOn(assumed),
        peers,
        state,
        closings.scans(),
        limits,
        wall,
        new ConditionalChanges(assumed.ungated()));
  }

  /**
   * Creates or changes a namespace.
   *
   * @param neverIssued whether the caller asserts that the cluster from which this one was restored
   *     never issued IDs under this name, so that a sequence can begin at its start value
   */
  public Change put(
      RequestContext context,
      NamespaceName name,
      NamespaceRule rule,
      Precondition precondition,
      boolean neverIssued,
      Options options) {
    boolean manages = context.caller().may(Permission.MANAGE, name);
    boolean configures = context.caller().mayConfigure(options.dryRun());
    // These are more than a rule: one can repeat IDs, and the other deletes documents at once.
    if (configures && !manages && (neverIssued || options.immediateRetention())) {
      throw needsManage(
          "%s for namespace %s"
              .formatted(neverIssued ? "never_issued" : "immediate_retention", name));
    }
    SequenceForecast.requireKnownZone(name, rule);
    EpochFloor floor = state.ungated().readLocal(view -> view.cluster().floor());
    // Only a restored cluster needs the flag.
    boolean asserted = neverIssued && floor.values() > 0;
    if (asserted && !floor.exact()) {
      throw tooOld(name);
    }
    commands.requireReady();
    NamespaceRule zoned = ClosingCheck.inZone(rule);
    closings.require(context, name, zoned, wall.millis());
    return changes.apply(
        context,
        name,
        precondition,
        (stored, guard) -> {
          // The core might find it met later, by a rule that this one was not merged with.
          Rejected unmet = NamespaceRules.unmet(name, precondition, stored);
          if (unmet != null) {
            throw ProblemException.of(unmet);
          }
          // A tombstone counts as absent, but its seed and rule aren't a mere creator's to replace.
          if (stored != null && !manages && !configures) {
            throw needsManage(
                "%s namespace %s"
                    .formatted(stored.deleted() ? "reviving the deleted" : "changing", name));
          }
          MergedRule merged = MergedRule.of(stored, zoned, options.omitted());
          var command =
              new NamespaceCommand.PutNamespace(
                  name,
                  merged.rule(),
                  guard,
                  asserted,
                  options.immediateRetention(),
                  options.spelling());
          return execute(context, command, stored, merged.kept(), options.dryRun());
        });
  }

  private static ProblemException needsManage(String action) {
    return ProblemException.refused(
        Problem.Code.NOT_ALLOWED,
        action + " needs the permission manage, which the role admin has");
  }

  /** Throws what the cluster would respond to a complete rule, whoever puts it. Changes nothing. */
  public void check(RequestContext context, NamespaceName name, NamespaceRule rule) {
    var command =
        new NamespaceCommand.PutNamespace(
            name, ClosingCheck.inZone(rule), new Precondition.None(), false, false);
    var _ =
        state.gated(() -> commands.dryRun(context, command, NamespaceOutcome.NamespacePut.class));
  }

  private Change execute(
      RequestContext context,
      NamespaceCommand.PutNamespace command,
      @Nullable NamespaceRecord before,
      List<String> kept,
      boolean dryRun) {
    NamespaceOutcome.NamespacePut put;
    LogPosition position = null;
    if (dryRun) {
      put =
          state.gated(() -> commands.dryRun(context, command, NamespaceOutcome.NamespacePut.class));
    } else {
      var committed = commands.untilDecided(context, command, NamespaceOutcome.NamespacePut.class);
      put = committed.outcome();
      position = committed.position();
    }
    Effects effects =
        state.ungated().readLocal(view -> effects(view, context, before, put.namespace(), kept));
    return position == null
        ? new Change(put.namespace(), put.created(), List.of(), List.of(), 0, effects)
        : inForce(put.namespace(), put.created(), position, effects);
  }

  private Effects effects(
      View view,
      RequestContext context,
      @Nullable NamespaceRecord before,
      NamespaceRecord after,
      List<String> kept) {
    List<String> warnings = new ArrayList<>(ChangeWarnings.of(view, before, after));
    warnings.addAll(
        RuleWarnings.of(view, context.caller(), after.name(), after.rule(), wall.millis()));
    return new Effects(
        Optional.ofNullable(before),
        PendingRetention.of(view, after),
        warnings,
        kept,
        ChangeWarnings.consequences(view, before, after));
  }

  /**
   * Returns the problem for a cluster restored by an older version, whose rules for starting lines
   * still apply.
   */
  private static ProblemException tooOld(NamespaceName name) {
    String detail =
        "can't be honored, because an earlier version of Tidemark restored this cluster; leave it out, and widen the template of %s so that it prints larger numbers"
            .formatted(name);
    return ProblemException.refused(
        Problem.Code.RULE_INVALID,
        "never_issued " + detail,
        List.of(new FieldFault("never_issued", detail)));
  }

  /** Deletes a namespace, leaving a tombstone. */
  public Change delete(RequestContext context, NamespaceName name, Precondition precondition) {
    commands.requireReady();
    return changes.apply(
        context,
        name,
        precondition,
        (_, guard) -> {
          var command = new NamespaceCommand.DeleteNamespace(name, guard);
          var deleted =
              commands.untilDecided(context, command, NamespaceOutcome.NamespaceDeleted.class);
          return inForce(deleted.outcome().tombstone(), false, deleted.position(), Effects.NONE);
        });
  }

  /** Brings a deleted namespace back as it was. Changes nothing if it isn't deleted. */
  public Change undelete(RequestContext context, NamespaceName name) {
    commands.requireReady();
    return changes.apply(
        context,
        name,
        new Precondition.None(),
        (stored, guard) -> {
          if (stored == null) {
            throw new ProblemException(IssuingService.unknown(context.tenant(), name));
          }
          var command = new NamespaceCommand.PutNamespace(name, stored.rule(), guard, false, false);
          return execute(context, command, stored, List.of(), false);
        });
  }

  private Change inForce(
      NamespaceRecord namespace, boolean created, LogPosition position, Effects effects) {
    List<NodeName> applied = peers.applied(position, IN_FORCE_MILLIS_MAX).join();
    List<NodeName> holding =
        peers.nodes().stream().filter(node -> !applied.contains(node)).toList();
    return new Change(
        namespace,
        created,
        applied.stream().sorted().toList(),
        holding,
        wall.millis() + (holding.isEmpty() ? 0 : limits.get(Limit.HOLD_MILLIS_MAX)),
        effects);
  }

  /**
   * How a rule is put.
   *
   * @param dryRun whether to return or throw what the change would, and change nothing
   * @param immediateRetention whether a shorter retention takes effect without the wait
   * @param omitted the safeguards that the request left out, so that their stored values stay
   * @param spelling the Redis key for which the namespace is created; else empty
   */
  public record Options(
      boolean dryRun, boolean immediateRetention, Set<Safeguard> omitted, String spelling) {

    /** Creates the options of a request that is not for a new Redis key. */
    public Options(boolean dryRun, boolean immediateRetention, Set<Safeguard> omitted) {
      this(dryRun, immediateRetention, omitted, "");
    }

    /** Creates the options of a request that states every field. */
    public Options(boolean dryRun, boolean immediateRetention) {
      this(dryRun, immediateRetention, Set.of());
    }
  }

  /**
   * A committed change, and how far it has propagated.
   *
   * @param created whether the namespace did not exist before
   * @param inForceOn nodes that have applied the change and dropped older holdings
   * @param stillHolding nodes that did not respond; their holdings expire by {@code
   *     heldUntilMillis}
   * @param heldUntilMillis the Unix time by which the change is in effect everywhere, even if those
   *     nodes never respond
   */
  public record Change(
      NamespaceRecord namespace,
      boolean created,
      List<NodeName> inForceOn,
      List<NodeName> stillHolding,
      long heldUntilMillis,
      Effects effects) {

    public List<String> warnings() {
      return effects.warnings();
    }

    /** Returns a copy with one more warning. */
    public Change withWarning(String warning) {
      List<String> all = new ArrayList<>(warnings());
      all.add(warning);
      var more =
          new Effects(
              effects.before(),
              effects.pendingRetention(),
              all,
              effects.kept(),
              effects.consequences());
      return new Change(namespace, created, inForceOn, stillHolding, heldUntilMillis, more);
    }
  }

  /**
   * What the caller needs to judge a change, and to take it back.
   *
   * @param before the namespace or tombstone that it replaced
   * @param warnings risks of the change and of the stored rule, each with a remedy
   * @param kept the omitted fields whose stored values stayed
   */
  public record Effects(
      Optional<NamespaceRecord> before,
      Optional<PendingRetention> pendingRetention,
      List<String> warnings,
      List<String> kept,
      Consequences consequences) {
    static final Effects NONE =
        new Effects(Optional.empty(), Optional.empty(), List.of(), List.of(), Consequences.NONE);
  }
}
