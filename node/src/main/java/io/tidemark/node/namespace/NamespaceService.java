package io.tidemark.node.namespace;

import io.tidemark.access.Permission;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.namespace.KeySpelling;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.namespace.Precondition;
import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.cluster.peer.Peers;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.issue.IssuingService;
import io.tidemark.node.issue.StoredNamespaces;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.CommandTarget;
import io.tidemark.node.service.request.JobThread;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Changes and reads ID rules through the replicated log. */
public final class NamespaceService {

  /** The maximum page size. */
  public static final int PAGE_MAX = 1_000;

  /** How many IDs a preview shows. */
  public static final int PREVIEW_IDS = 10;

  /** How long the response to a change waits for all members to apply it. */
  private static final long IN_FORCE_MILLIS_MAX = 1_000;

  /** A search that needs more names than this moves to the scan thread. */
  private static final int QUICK_SEARCH_NAMES_MAX = 1_000;

  private final ClientCommands commands;
  private final Peers peers;
  private final ClusterState state;
  private final JobThread scans;
  private final NodeLimits limits;
  private final InstantSource wall;
  private final SequenceForecast outlook;
  private final NamespaceWatch watch;
  private final ConditionalChanges changes;
  private final ClosingCheck closings;

  public NamespaceService(
      ClientCommands commands,
      Peers peers,
      ClusterState state,
      JobThread scans,
      NodeLimits limits,
      InstantSource wall,
      SequencePrinting printing,
      NamespaceWatch watch) {
    this.commands = commands;
    this.peers = peers;
    this.state = state;
    this.scans = scans;
    this.limits = limits;
    this.wall = wall;
    this.outlook = new SequenceForecast(printing, wall);
    this.watch = watch;
    this.closings = new ClosingCheck(state, scans);
    this.changes = new ConditionalChanges(state.ungated());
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
          if (stored != null && !context.caller().may(Permission.MANAGE, name)) {
            throw ProblemException.refused(
                Problem.Code.NOT_ALLOWED,
                "%s namespace %s needs the permission manage, which the role admin has"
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

  /**
   * Finds the namespace of a Redis key. Below the level of spellings, every key counts as stored
   * under its folded name, so {@link KeySpelling.Stored} holds only once that namespace exists.
   *
   * @param spelling null for a key that has no other spellings, because its name has a hash
   */
  public KeySpelling.Home home(
      RequestContext context,
      NamespaceName name,
      @Nullable KeySpelling spelling,
      Consistency consistency) {
    ensureConsistency(context, consistency);
    boolean spelled = state.featureLevel() >= FeatureLevel.KEY_SPELLINGS;
    KeySpelling.Home home =
        state
            .ungated()
            .readLocal(view -> {
              if (spelling != null) {
                return spelling.home(view, context.tenant());
              }
              return view.table(NamespaceRecord.TABLE).get(new NamespaceKey(context.tenant(), name))
                      == null
                  ? new KeySpelling.Vacant(name)
                  : new KeySpelling.Stored(name);
            });
    if (spelled || !(home instanceof KeySpelling.Vacant)) {
      return home;
    }
    return consistency == Consistency.LOCAL
        ? home(context, name, spelling, Consistency.LINEARIZABLE)
        : new KeySpelling.Stored(name);
  }

  /**
   * Creates the namespace of a {@linkplain KeySpelling.Vacant new} Redis key. Unlike {@link #put},
   * it takes one round trip: there is no older rule to merge, and no node holds values of one.
   */
  public Listed createKey(
      RequestContext context, NamespaceName name, NamespaceRule rule, String spelling) {
    var command =
        new NamespaceCommand.PutNamespace(
            name, rule, new Precondition.AbsentSince(0), false, false, spelling);
    NamespaceRecord created =
        commands
            .untilDecided(context, command, NamespaceOutcome.NamespacePut.class)
            .outcome()
            .namespace();
    // Another client may have used it already, so take the record and its mark from one view.
    return state.readLocal(view -> {
      NamespaceRecord applied = view.table(NamespaceRecord.TABLE).get(created.key());
      return listed(view, applied == null ? created : applied);
    });
  }

  /** Returns the rule that {@link #put} would store. The read is linearizable. */
  public MergedRule merged(
      RequestContext context, NamespaceName name, NamespaceRule rule, Set<Safeguard> omitted) {
    NamespaceKey key = new NamespaceKey(context.tenant(), name);
    return state
        .ungated()
        .read(view -> MergedRule.of(view.table(NamespaceRecord.TABLE).get(key), rule, omitted));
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
    warnings.addAll(warnings(view, context, after.name(), after.rule()));
    return new Effects(
        Optional.ofNullable(before), PendingRetention.of(view, after), warnings, kept);
  }

  private List<String> warnings(
      View view, RequestContext context, NamespaceName name, NamespaceRule rule) {
    return RuleWarnings.of(view, context.caller(), name, rule, wall.millis());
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

  /** If a sequence ran out early, or a namespace was deleted, adds the reason and a remedy. */
  public Problem explained(IssueRequest request, Problem problem) {
    if (!(request.source() instanceof IssueRequest.Source.OfNamespace(NamespaceName name))) {
      return problem;
    }
    TenantId tenant = request.tenant();
    if (problem.code() == Problem.Code.SEQUENCE_EXHAUSTED) {
      return state
          .ungated()
          .readLocal(
              view -> outlook.explained(view, StoredNamespaces.find(view, tenant, name), problem));
    }
    return problem.code() == Problem.Code.NAMESPACE_NOT_FOUND
        ? state
            .ungated()
            .readLocal(view ->
                tombstone(view, tenant, name) == null
                    ? problem
                    : StoredNamespaces.missing(view, tenant, name))
        : problem;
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

  /**
   * Returns example IDs without reserving any: the next values of a sequence, or samples of other
   * kinds.
   *
   * @param rule the rule to preview; empty for the namespace's own
   * @param neverIssued as in {@link #put}
   * @param series null for an example
   * @param date null for the current date
   */
  public Preview preview(
      RequestContext context,
      NamespaceName name,
      Optional<NamespaceRule> rule,
      boolean neverIssued,
      @Nullable String series,
      @Nullable DocumentDate date) {
    if (rule.isPresent() && rule.get().closing().hasDate()) {
      SequenceForecast.requireKnownZone(name, rule.get());
      closings.require(context, name, ClosingCheck.inZone(rule.get()), wall.millis());
    }
    TenantId tenant = context.tenant();
    return state.read(view -> {
      NamespaceKey key = new NamespaceKey(tenant, name);
      NamespaceRecord stored = view.table(NamespaceRecord.TABLE).get(key);
      NamespaceRule by = rule.orElseGet(() -> StoredNamespaces.require(view, tenant, name).rule());
      Preview preview =
          outlook.preview(
              view,
              new SequenceForecast.PreviewRequest(key, by, neverIssued, series, date),
              stored,
              warnings(view, context, name, by));
      return stored != null && stored.deleted() ? preview.ofDeleted(key) : preview;
    });
  }

  /** Returns a namespace that is not deleted. */
  public Listed get(RequestContext context, NamespaceName name, Consistency consistency) {
    ensureConsistency(context, consistency);
    return state.readLocal(
        view -> listed(view, StoredNamespaces.require(view, context.tenant(), name)));
  }

  /** Returns the tombstone of a deleted namespace. The read is linearizable. */
  public Optional<Listed> findDeleted(RequestContext context, NamespaceName name) {
    return state.read(view ->
        Optional.ofNullable(tombstone(view, context.tenant(), name))
            .map(tombstone -> listed(view, tombstone)));
  }

  private static @Nullable NamespaceRecord tombstone(
      View view, TenantId tenant, NamespaceName name) {
    NamespaceRecord stored = view.table(NamespaceRecord.TABLE).get(new NamespaceKey(tenant, name));
    return stored != null && stored.deleted() ? stored : null;
  }

  /**
   * Lists the namespaces that are not deleted, ordered by name.
   *
   * @param limit 1 to {@link #PAGE_MAX}
   * @param pageToken the previous page's {@link Page#nextPageToken}
   * @param search text that the names must contain, ignoring case; empty for all
   */
  public Page list(
      RequestContext context,
      int limit,
      Optional<String> pageToken,
      Consistency consistency,
      String search) {
    return list(context, limit, pageToken, consistency, search, false);
  }

  /** Lists either the deleted namespaces or the others. */
  public Page list(
      RequestContext context,
      int limit,
      Optional<String> pageToken,
      Consistency consistency,
      String search,
      boolean deleted) {
    if (pageToken.isPresent() && !NamespaceName.isValid(pageToken.get())) {
      throw ProblemException.invalidPageToken(pageToken.get());
    }
    ensureConsistency(context, consistency);
    NamespaceName last = pageToken.map(NamespaceName::new).orElse(null);
    String part = search.toLowerCase(Locale.ROOT); // Names are in lower case.
    int size = Math.clamp(limit, 1, PAGE_MAX);
    LongFunction<Optional<Page>> read =
        namesMax ->
            state
                .ungated()
                .readLocal(
                    view -> page(view, context.caller(), size, last, part, deleted, namesMax));
    return state
        .during(context)
        .gated(() ->
            read.apply(part.isEmpty() && !deleted ? Long.MAX_VALUE : QUICK_SEARCH_NAMES_MAX)
                .orElseGet(
                    () -> scans.run(context, () -> read.apply(Long.MAX_VALUE).orElseThrow())));
  }

  /** Returns a page, or nothing if that takes more than {@code namesMax} names. */
  private Optional<Page> page(
      View view,
      Caller caller,
      int limit,
      @Nullable NamespaceName after,
      String part,
      boolean deleted,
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
                Optional.ofNullable(view.table(NamespaceRecord.TABLE).get(key))
                    .filter(stored -> stored.deleted() == deleted)
                    .ifPresent(found::add);
              }
              return found.size() <= limit;
            });
    if (namesLeft.get() < 0) {
      return Optional.empty();
    }
    boolean more = found.size() > limit;
    List<Listed> listed =
        outlook.listed(view, more ? found.subList(0, limit) : found, watch::notableSeries);
    return Optional.of(
        new Page(
            listed, more ? Optional.of(found.get(limit - 1).name().value()) : Optional.empty()));
  }

  /**
   * Lists the namespaces that are low on IDs or have a forecast, nearest end first. The choice can
   * be some seconds old, and omits far ends if there are hundreds.
   */
  public Page listEnding(
      RequestContext context, int limit, Consistency consistency, String search) {
    ensureConsistency(context, consistency);
    String part = search.toLowerCase(Locale.ROOT);
    List<NamespaceName> names =
        watch.all().stream()
            .filter(each -> each.key().tenant().equals(context.tenant()))
            .filter(each -> each.outlooks().stream().anyMatch(Outlook::isInSight))
            .filter(each -> each.key().name().value().contains(part))
            .filter(each -> context.caller().may(Permission.READ, each.key().name()))
            .sorted(
                Comparator.comparing(
                        (WatchedNamespace each) -> each.outlooks().getFirst(),
                        Outlook.NEAREST_FIRST)
                    .thenComparing(WatchedNamespace::key))
            .limit(Math.clamp(limit, 1, PAGE_MAX))
            .map(each -> each.key().name())
            .toList();
    return state.readLocal(view -> {
      List<NamespaceRecord> found =
          names.stream()
              .flatMap(
                  name -> Stream.ofNullable(StoredNamespaces.find(view, context.tenant(), name)))
              .toList();
      return new Page(outlook.listed(view, found, watch::notableSeries), Optional.empty());
    });
  }

  private Listed listed(View view, NamespaceRecord namespace) {
    return outlook.listed(view, List.of(namespace), watch::notableSeries).getFirst();
  }

  private void ensureConsistency(RequestContext context, Consistency consistency) {
    if (consistency == Consistency.LINEARIZABLE) {
      state.during(context).catchUp();
    }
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

  /** How fresh a read must be. */
  public enum Consistency {
    /** Reflects everything committed before the read; needs a quorum. */
    LINEARIZABLE,
    /** Reflects what this node has applied. */
    LOCAL
  }

  /**
   * A namespace and the status of its line.
   *
   * @param highWaterMark the first value never reserved; empty for kinds without a line
   * @param line the remaining capacity; empty for kinds without a line
   * @param held whether a restore has put the namespace on hold
   * @param nearestEnd of its layout, or of all its series and open periods
   */
  public record Listed(
      NamespaceRecord namespace,
      OptionalLong highWaterMark,
      Optional<LineStatus> line,
      boolean held,
      Optional<PendingRetention> pendingRetention,
      Optional<Outlook> nearestEnd) {}

  /**
   * The remaining capacity of a line.
   *
   * @param period the label of the current period; empty if the line never resets
   * @param left how many values can still be reserved
   * @param all the number of values against which that is judged
   * @param exhausted when the line runs out at the recent rate; empty if unknown, or if the period
   *     ends first
   * @param perSecond how many values were taken per second in the last minutes
   */
  public record LineStatus(
      Optional<String> period, long left, long all, Optional<Instant> exhausted, double perSecond) {

    /** Returns the remaining fraction of the line, from 1 to 0. */
    public double leftShare() {
      return (double) left / all;
    }
  }

  /**
   * Example IDs.
   *
   * @param period the period of the examples
   * @param examples up to {@link #PREVIEW_IDS}, fewer if the line runs out
   * @param warnings pitfalls in using or storing these IDs, each with a remedy
   */
  public record Preview(Optional<String> period, List<String> examples, List<String> warnings) {

    private Preview ofDeleted(NamespaceKey key) {
      List<String> all = new ArrayList<>(warnings);
      all.addFirst(
          "this name was deleted, and a new rule takes over its counters and documents; to get its former rule back too, run: tidemark namespace undelete %s"
              .formatted(CommandTarget.of(key)));
      return new Preview(period, examples, all);
    }
  }

  /**
   * A page of namespaces, ordered by name.
   *
   * @param nextPageToken empty on the last page
   */
  public record Page(List<Listed> namespaces, Optional<String> nextPageToken) {}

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
      var more = new Effects(effects.before(), effects.pendingRetention(), all, effects.kept());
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
      List<String> kept) {
    static final Effects NONE =
        new Effects(Optional.empty(), Optional.empty(), List.of(), List.of());
  }
}
