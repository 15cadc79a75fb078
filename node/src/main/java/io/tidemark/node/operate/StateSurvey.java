package io.tidemark.node.operate;

import io.tidemark.clock.Ticker;
import io.tidemark.core.compensation.CompensationRecord;
import io.tidemark.core.encryption.EncryptionRecord;
import io.tidemark.core.namespace.RefHold;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.state.View;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.namespace.NamespaceWatch;
import io.tidemark.node.namespace.Risk;
import io.tidemark.node.register.compensation.FailingCalls;
import io.tidemark.node.register.compensation.FailingCalls.FailingCall;
import io.tidemark.node.service.request.JobThread;
import io.tidemark.node.service.request.ProblemException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Looks for problems in this member's applied state, without a quorum. The scan of tenants and
 * calls runs only on demand, and is reused for long enough to take at most 1% of a core.
 * Thread-safe.
 */
public final class StateSurvey {

  private static final long REUSE_NANOS_MIN = TimeUnit.SECONDS.toNanos(5);
  private static final long REUSE_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);
  private static final int REUSE_PER_SCAN_TIME = 100;

  private final StateReader state;
  private final JobThread scans;
  private final NamespaceWatch namespaces;
  private final Ticker ticker;
  private final ReentrantLock scanning = new ReentrantLock();
  private @Nullable Scan last;

  private record Scan(List<FailingCall> failingCalls, TenantReport tenants, long untilNanos) {}

  public StateSurvey(StateReader state, JobThread scans, NamespaceWatch namespaces, Ticker ticker) {
    this.state = state;
    this.scans = scans;
    this.namespaces = namespaces;
    this.ticker = ticker;
  }

  /** Returns the report, unless the node is stopping. Blocks if it has to scan. */
  public Optional<StateReport> report() {
    if (!namespaces.refresh()) {
      return Optional.empty();
    }
    List<Risk> risks = risks();
    return recentScan().map(scan -> state.read(view -> report(view, scan, risks)));
  }

  /** Scans only the tenants and keys, unless the scan thread is busy or closed. Blocks. */
  public Optional<TenantReport> tenants() {
    try {
      return Optional.of(scans.runOwn(() -> TenantScan.run(state, scans)));
    } catch (ProblemException e) {
      return Optional.empty();
    }
  }

  private static StateReport report(View view, Scan scan, List<Risk> risks) {
    return new StateReport(
        LimitService.status(view, HistoryLimits.of(view)),
        EncryptionRecord.of(view) != null,
        RefHold.of(view).isInForce(),
        view.table(CompensationRecord.DEAD).rows(),
        scan.failingCalls(),
        risks,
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
    List<FailingCall> failingCalls = scans.isClosed() ? List.of() : state.read(FailingCalls::find);
    TenantReport tenants = TenantScan.run(state, scans);
    long ended = ticker.nanos();
    long reuse =
        Math.clamp((ended - begun) * REUSE_PER_SCAN_TIME, REUSE_NANOS_MIN, REUSE_NANOS_MAX);
    return new Scan(failingCalls, tenants, ended + reuse);
  }

  private List<Risk> risks() {
    return namespaces.all().stream()
        .flatMap(namespace -> namespace.risks().stream())
        .sorted(
            Comparator.comparing(Risk::cause)
                .thenComparing(risk -> risk.end().orElse(Instant.MAX))
                .thenComparing(Risk::namespace))
        .toList();
  }
}
