package io.tidemark.simulation;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.issuer.IssuerRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.value.IncarnationNumber;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** Checks what the cluster reports about issuers against what they issue. */
final class IssuerLedger {

  /** The advance of served time, within one confirmation, that leases are not meant to survive. */
  private static final long LEAP_MILLIS = 180_000;

  private record Report(long namespace, long generation, Set<IncarnationNumber> pending) {}

  private final Scenario scenario;
  private final Coverage coverage;
  private final Scheduler scheduler;
  private final Set<IncarnationNumber> known = new HashSet<>();
  private final List<Report> reports = new ArrayList<>();

  /** Served time, by true time. */
  private final TreeMap<Long, Long> servedMillis = new TreeMap<>();

  private Set<IncarnationNumber> listed = Set.of();

  IssuerLedger(Scenario scenario, Coverage coverage, Scheduler scheduler) {
    this.scenario = scenario;
    this.coverage = coverage;
    this.scheduler = scheduler;
  }

  void applied(SimulatedStore after) {
    if (scenario.issuers() > 0 && after.cluster().replicatedTimeMillis() > 0) {
      listed = IssuerRecord.live(after).keySet();
      known.addAll(listed);
      servedMillis.putIfAbsent(0L, AgeRecord.servedMillis(after));
      servedMillis.put(scheduler.nowMillis(), AgeRecord.servedMillis(after));
    }
  }

  boolean isIssuer(IncarnationNumber incarnation) {
    return known.contains(incarnation);
  }

  void checkLeased(Envelope envelope, Outcome granted) {
    if (!listed.contains(envelope.incarnation())) {
      throw new InvariantViolation(
          Invariant.SUPERSEDED_GAINS_NOTHING,
          "issuer %s was granted %s without a lease".formatted(envelope.incarnation(), granted));
    }
  }

  void reportedInForce(NamespaceRecord rule, Set<IncarnationNumber> pending) {
    if (!listed.isEmpty()) {
      coverage.saw(
          pending.isEmpty() ? Happening.IN_FORCE_ON_ALL_ISSUERS : Happening.IN_FORCE_PENDING);
    }
    reports.add(new Report(rule.number(), rule.generation(), pending));
  }

  void issued(IncarnationNumber by, long namespace, long generation) {
    if (!isIssuer(by)) {
      return;
    }
    coverage.saw(Happening.ISSUED_BY_ISSUER);
    if (!listed.contains(by)) {
      checkLeap(by);
      return;
    }
    for (Report report : reports) {
      if (report.namespace() == namespace
          && report.generation() > generation
          && !report.pending().contains(by)) {
        throw new InvariantViolation(
            Invariant.IN_FORCE_IS_TRUE,
            "issuer %s issued by generation %d after %s".formatted(by, generation, report));
      }
    }
  }

  private void checkLeap(IncarnationNumber by) {
    long before =
        servedMillis.lowerEntry(scheduler.nowMillis() - scenario.holdMillisMax()).getValue();
    long advance = servedMillis.lastEntry().getValue() - before;
    if (advance < LEAP_MILLIS) {
      throw new InvariantViolation(
          Invariant.UNLISTED_HAS_STOPPED,
          "issuer %s is not listed but issues, and served time has advanced by only %d ms"
              .formatted(by, advance));
    }
  }
}
