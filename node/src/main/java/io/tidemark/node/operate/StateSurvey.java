package io.tidemark.node.operate;

import io.tidemark.clock.Ticker;
import io.tidemark.core.compensation.CompensationRecord;
import io.tidemark.core.encryption.EncryptionRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.RefHold;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.namespace.NamespaceService;
import io.tidemark.node.namespace.RuleFix;
import io.tidemark.node.namespace.SequenceForecast;
import io.tidemark.node.operate.StateReport.Cause;
import io.tidemark.node.operate.StateReport.Risk;
import io.tidemark.node.register.compensation.FailingCalls;
import io.tidemark.node.register.compensation.FailingCalls.FailingCall;
import io.tidemark.node.service.request.JobThread;
import io.tidemark.node.service.request.ProblemException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Looks for problems in this member's applied state, without a quorum. The scan for a report runs
 * only on demand, and is reused for long enough to take at most 1% of a core. Thread-safe.
 */
public final class StateSurvey {

  private static final long REUSE_NANOS_MIN = TimeUnit.SECONDS.toNanos(5);
  private static final long REUSE_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);
  private static final int REUSE_PER_SCAN_TIME = 100;

  /** Keeps each read transaction short. */
  private static final int ROWS_PER_READ = 1_000;

  private static final double FEW_SHARE = 0.1;

  /** While more than this share is left, a forecast may only reflect a first burst. */
  private static final double FORECAST_SHARE = 0.5;

  private static final Duration SEQUENCE_NOTICE = Duration.ofDays(7);
  private static final Duration LAYOUT_NOTICE = Duration.ofDays(365);

  private final StateReader state;
  private final JobThread scans;
  private final SequenceForecast forecast;
  private final InstantSource wall;
  private final Ticker ticker;
  private final ReentrantLock scanning = new ReentrantLock();
  private @Nullable Scan last;

  private record Scan(
      List<Risk> risks, List<FailingCall> failingCalls, TenantReport tenants, long untilNanos) {}

  public StateSurvey(
      StateReader state,
      JobThread scans,
      SequenceForecast forecast,
      InstantSource wall,
      Ticker ticker) {
    this.state = state;
    this.scans = scans;
    this.forecast = forecast;
    this.wall = wall;
    this.ticker = ticker;
  }

  /** Returns the report, unless the node is stopping. Blocks if it has to scan the namespaces. */
  public Optional<StateReport> report() {
    return recentScan().map(scan -> state.read(view -> report(view, scan)));
  }

  /** Scans only the tenants and keys, unless the scan thread is busy or closed. Blocks. */
  public Optional<TenantReport> tenants() {
    return tryScan(() -> TenantScan.run(state, scans));
  }

  /** Scans only the namespaces, unless the scan thread is busy or closed. Blocks. */
  public Optional<List<Risk>> risks() {
    return tryScan(this::scanNamespaces);
  }

  private <T> Optional<T> tryScan(Supplier<T> scan) {
    try {
      return Optional.of(scans.runOwn(scan));
    } catch (ProblemException e) {
      return Optional.empty();
    }
  }

  private static StateReport report(View view, Scan scan) {
    return new StateReport(
        LimitService.status(view, HistoryLimits.of(view)),
        EncryptionRecord.of(view) != null,
        RefHold.of(view).isInForce(),
        view.table(CompensationRecord.DEAD).rows(),
        scan.failingCalls(),
        scan.risks(),
        scan.tenants());
  }

  private Optional<Scan> recentScan() {
    scanning.lock();
    try {
      if (last == null || ticker.nanos() - last.untilNanos() >= 0) {
        last = scans.runOwn(this::scan);
      }
      return lastScan();
    } catch (ProblemException e) {
      return lastScan(); // The scan thread is busy or closed.
    } finally {
      scanning.unlock();
    }
  }

  private Optional<Scan> lastScan() {
    return scans.isClosed() ? Optional.empty() : Optional.ofNullable(last);
  }

  private Scan scan() {
    long begun = ticker.nanos();
    List<Risk> risks = scanNamespaces();
    List<FailingCall> failingCalls = scans.isClosed() ? List.of() : state.read(FailingCalls::find);
    TenantReport tenants = TenantScan.run(state, scans);
    long ended = ticker.nanos();
    long reuse =
        Math.clamp((ended - begun) * REUSE_PER_SCAN_TIME, REUSE_NANOS_MIN, REUSE_NANOS_MAX);
    return new Scan(risks, failingCalls, tenants, ended + reuse);
  }

  private List<Risk> scanNamespaces() {
    List<Risk> risks = new ArrayList<>();
    Optional<NamespaceKey> next = Optional.empty();
    do {
      Optional<NamespaceKey> from = next;
      next = state.read(view -> scanPart(view, from, risks));
    } while (next.isPresent() && !scans.isClosed());
    risks.sort(
        Comparator.comparing(Risk::cause).thenComparing(risk -> risk.end().orElse(Instant.MAX)));
    return List.copyOf(risks);
  }

  /** Adds the risks of some namespaces, and returns where to continue. */
  private Optional<NamespaceKey> scanPart(
      View view, Optional<NamespaceKey> from, List<Risk> risks) {
    List<NamespaceRecord> rows = new ArrayList<>();
    BiPredicate<NamespaceKey, NamespaceRecord> collect =
        (_, row) -> rows.add(row) && rows.size() <= ROWS_PER_READ;
    from.ifPresentOrElse(
        key -> view.table(NamespaceRecord.TABLE).scan(key, collect),
        () -> view.table(NamespaceRecord.TABLE).scanAll(collect));
    Instant now = wall.instant();
    rows.stream()
        .limit(ROWS_PER_READ)
        .filter(row -> !row.deleted())
        .map(row -> forecast.listed(view, row, FORECAST_SHARE))
        .forEach(listed -> {
          riskOf(view, listed, now).ifPresent(risks::add);
          retentionRiskOf(listed).ifPresent(risks::add);
          weekYearRiskOf(view, listed.namespace()).ifPresent(risks::add);
        });
    return rows.size() > ROWS_PER_READ ? Optional.of(rows.getLast().key()) : Optional.empty();
  }

  private static Optional<Risk> retentionRiskOf(NamespaceService.Listed listed) {
    return listed
        .pendingRetention()
        .map(pending ->
            new Risk(
                listed.namespace().key(),
                Cause.RETENTION_SHORTENS,
                Optional.of(pending.until()),
                Optional.of(RuleFix.ofRetention(pending))));
  }

  private static Optional<Risk> weekYearRiskOf(View view, NamespaceRecord namespace) {
    return Optional.ofNullable(namespace.rule().sequence())
        .flatMap(rule -> RuleFix.ofWeekYear(view, namespace, rule))
        .map(fix -> new Risk(namespace.key(), Cause.WEEK_YEAR, Optional.empty(), Optional.of(fix)));
  }

  private static Optional<Risk> riskOf(View view, NamespaceService.Listed listed, Instant now) {
    NamespaceKey key = listed.namespace().key();
    if (listed.held()) {
      return Optional.of(new Risk(key, Cause.HELD, Optional.empty(), Optional.empty()));
    }
    if (listed.line().isPresent()) {
      NamespaceService.LineStatus line = listed.line().get();
      if (line.left() == 0) {
        return Optional.of(
            new Risk(key, Cause.EXHAUSTED, Optional.empty(), moreValues(view, listed)));
      }
      boolean soon = line.exhausted().filter(now.plus(SEQUENCE_NOTICE)::isAfter).isPresent();
      return line.leftShare() < (soon ? FORECAST_SHARE : FEW_SHARE)
          ? Optional.of(new Risk(key, Cause.FEW_VALUES, line.exhausted(), moreValues(view, listed)))
          : Optional.empty();
    }
    return listed.namespace().rule().exhaustionMillis().stream()
        .mapToObj(Instant::ofEpochMilli)
        .filter(now.plus(LAYOUT_NOTICE)::isAfter)
        .map(end -> new Risk(key, Cause.LAYOUT_ENDS, Optional.of(end), Optional.empty()))
        .findAny();
  }

  private static Optional<RuleFix> moreValues(View view, NamespaceService.Listed listed) {
    return Optional.of(
        RuleFix.ofFewValues(view, listed.namespace(), listed.highWaterMark().orElseThrow()));
  }
}
