package io.tidemark.node.namespace;

import io.tidemark.access.Permission;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Precondition;
import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.issue.IssuingService;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.log.ScanThread;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.peer.Peers;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.Namespaces;
import io.tidemark.node.service.Namespaces.Change;
import io.tidemark.node.service.Namespaces.Consistency;
import io.tidemark.node.service.Namespaces.Listed;
import io.tidemark.node.service.Namespaces.Preview;
import io.tidemark.node.service.Transactions.Page;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Changes and reads ID rules through the replicated log. */
public final class NamespaceService implements Namespaces {

  /** How long the response to a change waits for all members to apply it. */
  private static final long IN_FORCE_MILLIS_MAX = 1_000;

  /** A search that needs more names than this moves to the scan thread. */
  private static final int QUICK_SEARCH_NAMES_MAX = 1_000;

  private final ClientCommands commands;
  private final Peers peers;
  private final StateReader state;
  private final ScanThread scans;
  private final NodeLimits limits;
  private final InstantSource wall;
  private final LeaderTracker leaderTracker;
  private final QuorumRead quorumRead;
  private final SequenceForecast outlook;
  private final ConditionalChanges changes;

  public NamespaceService(
      ClientCommands commands,
      ReplicatedLog log,
      Peers peers,
      StateReader state,
      ScanThread scans,
      NodeLimits limits,
      LeaderTracker leaderTracker,
      InstantSource wall,
      SequencePrinting printing) {
    this.commands = commands;
    this.peers = peers;
    this.state = state;
    this.scans = scans;
    this.limits = limits;
    this.wall = wall;
    this.leaderTracker = leaderTracker;
    this.quorumRead = new QuorumRead(log, leaderTracker);
    this.outlook = new SequenceForecast(printing, wall);
    this.changes = new ConditionalChanges(state, this::readBeforeChange);
  }

  @Override
  public Result<Change> put(
      RequestContext context,
      NamespaceName name,
      NamespaceRule rule,
      Precondition precondition,
      boolean neverIssued) {
    Problem unknown = SequenceForecast.refusal(name, rule);
    if (unknown == null) {
      unknown = tooNew(name, rule);
    }
    EpochFloor floor = state.read(view -> view.cluster().floor());
    // Only a restored cluster needs the flag, and older members would not understand it.
    boolean asserted = neverIssued && floor.values() > 0;
    if (unknown == null && asserted && !floor.exact()) {
      unknown = tooOld(name);
    }
    if (unknown != null) {
      return Result.failure(unknown);
    }
    return changes.apply(
        context,
        name,
        precondition,
        guard ->
            commands.untilDecided(
                context,
                new NamespaceCommand.PutNamespace(name, rule, guard, asserted),
                (outcome, position) ->
                    outcome instanceof NamespaceOutcome.NamespacePut(var namespace, boolean created)
                        ? inForce(
                            namespace,
                            created,
                            position,
                            state.read(view -> warnings(view, context, name, rule)))
                        : null));
  }

  private List<String> warnings(
      View view, RequestContext context, NamespaceName name, NamespaceRule rule) {
    return RuleWarnings.of(view, context.caller(), name, rule, wall.millis());
  }

  /** Rejects a rule above the cluster's feature level. An older member could not even decode it. */
  private @Nullable Problem tooNew(NamespaceName name, NamespaceRule rule) {
    int level = state.read(view -> view.cluster().featureLevel());
    return rule.featureLevel() <= level
        ? null
        : Problem.refused(
            Problem.Code.UNKNOWN_FEATURE,
            "the rule of namespace %s needs feature level %d, the cluster is at %d; upgrade every member and finish the upgrade first"
                .formatted(name, rule.featureLevel(), level));
  }

  /**
   * Returns the problem for a cluster restored by an older version, whose rules for starting lines
   * still apply.
   */
  private static Problem tooOld(NamespaceName name) {
    String detail =
        "can't be honored, because an earlier version of Tidemark restored this cluster; leave it out, and widen the template of %s so that it prints larger numbers"
            .formatted(name);
    return Problem.refused(
        Problem.Code.RULE_INVALID,
        "never_issued " + detail,
        List.of(new FieldFault("never_issued", detail)));
  }

  /** If a sequence ran out early, adds the reason and a remedy to the problem. */
  public <T> Result<T> explained(IssueRequest request, Result<T> result) {
    return result instanceof Result.Failure<T>(Problem problem)
            && problem.code() == Problem.Code.SEQUENCE_EXHAUSTED
            && request.source() instanceof IssueRequest.Source.OfNamespace(NamespaceName name)
        ? Result.failure(
            state.read(
                view -> outlook.explained(view, live(view, request.tenant(), name), problem)))
        : result;
  }

  @Override
  public Result<Change> delete(
      RequestContext context, NamespaceName name, Precondition precondition) {
    return changes.apply(
        context,
        name,
        precondition,
        guard ->
            commands.untilDecided(
                context,
                new NamespaceCommand.DeleteNamespace(name, guard),
                (outcome, position) ->
                    outcome instanceof NamespaceOutcome.NamespaceDeleted(var tombstone)
                        ? inForce(tombstone, false, position, List.of())
                        : null));
  }

  @Override
  public Result<Preview> preview(
      RequestContext context,
      NamespaceName name,
      Optional<NamespaceRule> rule,
      boolean neverIssued) {
    return preview(context, name, rule, neverIssued, null, null);
  }

  @Override
  public Result<Preview> preview(
      RequestContext context,
      NamespaceName name,
      Optional<NamespaceRule> rule,
      boolean neverIssued,
      @Nullable String series,
      @Nullable DocumentDate date) {
    TenantId tenant = context.tenant();
    Problem stale = ensureConsistency(Consistency.LINEARIZABLE);
    if (stale != null) {
      return Result.failure(stale);
    }
    return state.read(
        view -> {
          NamespaceRecord stored = live(view, tenant, name);
          if (rule.isEmpty() && stored == null) {
            return Result.failure(IssuingService.unknown(tenant, name));
          }
          NamespaceRule by =
              rule.isPresent() || stored == null ? rule.orElseThrow() : stored.rule();
          return outlook.preview(
              view,
              new SequenceForecast.PreviewRequest(
                  new NamespaceKey(tenant, name), by, neverIssued, series, date),
              stored,
              warnings(view, context, name, by));
        });
  }

  private static @Nullable NamespaceRecord live(View view, TenantId tenant, NamespaceName name) {
    NamespaceRecord stored = view.table(NamespaceRecord.TABLE).get(new NamespaceKey(tenant, name));
    return stored == null || stored.deleted() ? null : stored;
  }

  @Override
  public Result<Listed> get(RequestContext context, NamespaceName name, Consistency consistency) {
    TenantId tenant = context.tenant();
    Problem stale = ensureConsistency(consistency);
    if (stale != null) {
      return Result.failure(stale);
    }
    return state.read(
        view -> {
          NamespaceRecord stored =
              view.table(NamespaceRecord.TABLE).get(new NamespaceKey(tenant, name));
          return stored == null || stored.deleted()
              ? Result.failure(IssuingService.unknown(tenant, name))
              : Result.of(outlook.listed(view, stored));
        });
  }

  @Override
  public Result<Page> list(
      RequestContext context,
      int limit,
      Optional<String> pageToken,
      Consistency consistency,
      String search) {
    Optional<NamespaceName> after = Optional.empty();
    if (pageToken.isPresent()) {
      if (!NamespaceName.isValid(pageToken.get())) {
        return Result.failure(
            Problem.refused(
                Problem.Code.PAGE_TOKEN_INVALID,
                "'%s' is not a page token of this API; take next_page_token of the page before"
                    .formatted(pageToken.get())));
      }
      after = Optional.of(new NamespaceName(pageToken.get()));
    }
    Problem stale = ensureConsistency(consistency);
    if (stale != null) {
      return Result.failure(stale);
    }
    NamespaceName last = after.orElse(null);
    String part = search.toLowerCase(Locale.ROOT); // Names are in lower case.
    int size = Math.clamp(limit, 1, PAGE_MAX);
    LongFunction<Optional<Page>> read =
        namesMax -> state.read(view -> page(view, context.caller(), size, last, part, namesMax));
    return read.apply(part.isEmpty() ? Long.MAX_VALUE : QUICK_SEARCH_NAMES_MAX)
        .map(Result::of)
        .orElseGet(
            () -> scans.run(context.caller(), () -> read.apply(Long.MAX_VALUE).orElseThrow()));
  }

  /** Returns a page, or nothing if that takes more than {@code namesMax} names. */
  private Optional<Page> page(
      View view,
      Caller caller,
      int limit,
      @Nullable NamespaceName after,
      String part,
      long namesMax) {
    AtomicLong namesLeft = new AtomicLong(namesMax);
    TenantId tenant = caller.tenant();
    List<NamespaceRecord> found = new ArrayList<>();
    NamespaceName from = after == null ? new NamespaceName("0") : after;
    view.table(NamespaceRecord.TABLE)
        .scanKeys(
            new NamespaceKey(tenant, from),
            key -> {
              if (!key.tenant().equals(tenant) || namesLeft.decrementAndGet() < 0) {
                return false;
              }
              NamespaceName name = key.name();
              if (name.value().contains(part)
                  && !name.equals(after)
                  && caller.may(Permission.READ, name)) {
                Optional.ofNullable(live(view, tenant, name)).ifPresent(found::add);
              }
              return found.size() <= limit;
            });
    if (namesLeft.get() < 0) {
      return Optional.empty();
    }
    boolean more = found.size() > limit;
    List<Listed> listed = outlook.listed(view, more ? found.subList(0, limit) : found);
    return Optional.of(
        new Page(
            listed, more ? Optional.of(found.get(limit - 1).name().value()) : Optional.empty()));
  }

  private @Nullable Problem ensureConsistency(Consistency consistency) {
    return switch (consistency) {
      case LOCAL -> null;
      case LINEARIZABLE -> quorumRead.confirm(leaderTracker.deadlineNanos());
    };
  }

  /** Performs a linearizable read before a change; returns null, or why that failed. */
  private @Nullable Problem readBeforeChange() {
    Problem unready = commands.unready();
    return unready != null ? unready : ensureConsistency(Consistency.LINEARIZABLE);
  }

  private Change inForce(
      NamespaceRecord namespace, boolean created, LogPosition position, List<String> warnings) {
    List<NodeName> applied = peers.applied(position, IN_FORCE_MILLIS_MAX).join();
    List<NodeName> holding =
        peers.nodes().stream().filter(node -> !applied.contains(node)).toList();
    return new Change(
        namespace,
        created,
        applied.stream().sorted().toList(),
        holding,
        wall.millis() + (holding.isEmpty() ? 0 : limits.holdMillisMax()),
        warnings);
  }
}
