package io.tidemark.simulation;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Reply;
import io.tidemark.core.lease.LeaseCommand;
import io.tidemark.core.lease.LeaseOutcome;
import io.tidemark.core.lease.LeaseRecord;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TimeWindow;
import java.util.HashMap;
import java.util.Map;

/** Checks leases, and the worker numbers of generators outside the cluster. */
final class LeaseLedger {

  private record WorkerNumber(NamespaceName pool, int number) {}

  private record Stamping(String holder, TimeWindow window) {}

  private final Map<NamespaceName, LeaseRecord> leases = new HashMap<>();
  private final Map<WorkerNumber, Stamping> numbers = new HashMap<>();

  void decided(Envelope envelope, Reply reply, LeaseOutcome outcome) {
    switch (outcome) {
      case LeaseOutcome.Leased(LeaseRecord lease, boolean renewed, long left)
          when envelope.command() instanceof LeaseCommand.Acquire acquire -> {
        LeaseRecord before = leases.put(acquire.lease(), lease);
        boolean wasFree = before == null || !before.isHeld(reply.replicatedTimeMillis());
        boolean same = before != null && before.holder().equals(lease.holder());
        boolean rises = before == null || lease.token() > before.token();
        if (renewed ? !same || lease.token() != before.token() : !wasFree || !rises) {
          throw new InvariantViolation(
              Invariant.LEASE_HELD_BY_ONE, "%s was leased after %s".formatted(lease, before));
        }
      }
      case LeaseOutcome.Released ignored
          when envelope.command() instanceof LeaseCommand.Release r ->
          leases.computeIfPresent(
              r.lease(),
              (name, lease) ->
                  lease.token() == r.token()
                      ? new LeaseRecord(lease.holder(), lease.token(), 0)
                      : lease);
      case LeaseOutcome.NumberClaimed(int number, TimeWindow window, long token, _)
          when envelope.command() instanceof LeaseCommand.ClaimNumber claim -> {
        Stamping now = new Stamping(claim.holder(), window);
        Stamping before = numbers.put(new WorkerNumber(claim.pool(), number), now);
        if (before != null
            && !before.holder().equals(now.holder())
            && before.window().endMillis() > window.startMillis()) {
          throw new InvariantViolation(
              Invariant.POOL_WINDOWS_DISJOINT, "%s was granted after %s".formatted(now, before));
        }
      }
      default -> {}
    }
  }
}
