package io.tidemark.node.namespace;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.issue.StoredNamespaces;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.request.Caller;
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
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and lists namespaces with their status, and explains why one issues nothing. */
public final class NamespaceReadService {

  /** The maximum page size. */
  public static final int PAGE_MAX = 1_000;

  /** A search that needs more names than this moves to the scan thread. */
  private static final int QUICK_SEARCH_NAMES_MAX = 1_000;

  private final ClusterState state;
  private final JobThread scans;
  private final SequenceForecast outlook;
  private final NamespaceWatch watch;
  private final InstantSource wall;

  public NamespaceReadService(
      ClusterState state,
      JobThread scans,
      InstantSource wall,
      SequencePrinting printing,
      NamespaceWatch watch) {
    this.state = state;
    this.scans = scans;
    this.outlook = new SequenceForecast(printing, wall);
    this.watch = watch;
    this.wall = wall;
  }

  /** Returns a namespace that is not deleted. */
  public Listed get(RequestContext context, NamespaceName name, Consistency consistency) {
    consistency.ensure(state, context);
    return state.readLocal(
        view -> listed(view, StoredNamespaces.require(view, context.tenant(), name)));
  }

  /** Returns the tombstone of a deleted namespace. The read is linearizable. */
  public Optional<Listed> findDeleted(RequestContext context, NamespaceName name) {
    return state.read(view ->
        Optional.ofNullable(tombstone(view, context.tenant(), name))
            .map(tombstone -> listed(view, tombstone)));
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
    consistency.ensure(state, context);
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
              if (name.value().contains(part) && !name.equals(after) && caller.mayReadRule(name)) {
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
   * Lists the namespaces whose end is in sight, the nearest first. The choice can be some seconds
   * old, and omits far ends if there are hundreds.
   */
  public Page listEnding(
      RequestContext context, int limit, Consistency consistency, String search) {
    consistency.ensure(state, context);
    String part = search.toLowerCase(Locale.ROOT);
    int size = Math.clamp(limit, 1, PAGE_MAX);
    Comparator<Outlook> order = Outlook.endingFirst(wall.instant());
    // The watch doesn't measure every line, so more are measured here than are returned.
    List<NamespaceName> names =
        watch.all().stream()
            .filter(each -> each.key().tenant().equals(context.tenant()))
            .filter(each -> each.outlooks().stream().anyMatch(Outlook::isWorthWatching))
            .filter(each -> each.key().name().value().contains(part))
            .filter(each -> context.caller().mayReadRule(each.key().name()))
            .sorted(
                Comparator.comparing((WatchedNamespace each) -> each.outlooks().getFirst(), order)
                    .thenComparing(WatchedNamespace::key))
            .limit(size + NamespaceWatch.HEALTHY_KEPT)
            .map(each -> each.key().name())
            .toList();
    return state.readLocal(view -> {
      List<NamespaceRecord> found =
          names.stream()
              .flatMap(
                  name -> Stream.ofNullable(StoredNamespaces.find(view, context.tenant(), name)))
              .toList();
      List<Listed> ending =
          outlook.listed(view, found, watch::notableSeries).stream()
              .filter(each -> each.nearestEnd().filter(Outlook::isInSight).isPresent())
              .sorted(Comparator.comparing(each -> each.nearestEnd().orElseThrow(), order))
              .limit(size)
              .toList();
      return new Page(ending, Optional.empty());
    });
  }

  Listed listed(View view, NamespaceRecord namespace) {
    return outlook.listed(view, List.of(namespace), watch::notableSeries).getFirst();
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
   * A page of namespaces, ordered by name.
   *
   * @param nextPageToken empty on the last page
   */
  public record Page(List<Listed> namespaces, Optional<String> nextPageToken) {}
}
