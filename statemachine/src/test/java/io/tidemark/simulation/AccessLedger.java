package io.tidemark.simulation;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.Principal;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessOutcome;
import io.tidemark.core.access.AccessRecord;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.command.Reply;
import io.tidemark.core.value.TenantId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Tracks which API keys the log has created and not yet revoked. */
final class AccessLedger {

  private final Coverage coverage;
  private final Map<AccessKeyId, ApiKeyRecord> live = new HashMap<>();
  private final Set<AccessKeyId> ended = new HashSet<>();

  AccessLedger(Coverage coverage) {
    this.coverage = coverage;
  }

  /** Checks an access command that succeeded, whether or not it changed anything. */
  void decided(Envelope envelope, Reply reply, AccessOutcome outcome) {
    if (isRepeat(envelope, outcome)) {
      return;
    }
    boolean byDisk = envelope.command() instanceof AccessCommand.ResetRootKey;
    if (outcome.affectsAuthorization() && !byDisk) {
      checkKey(envelope, reply.replicatedTimeMillis());
    }
    switch (outcome) {
      case AccessOutcome.ApiKeyStored(ApiKeyRecord key) -> {
        if (byDisk) {
          live.values().stream()
              .filter(root -> root.terms().grants().isRoot() && !root.id().equals(key.id()))
              .forEach(root -> ended.add(root.id()));
          live.keySet().removeAll(ended);
        }
        live.put(key.id(), key);
        ended.remove(key.id());
      }
      case AccessOutcome.ApiKeyRevoked(AccessKeyId id) -> {
        coverage.saw(Happening.KEY_REVOKED);
        live.remove(id);
        ended.add(id);
      }
      default -> {}
    }
  }

  void refused(Envelope envelope, Outcome.Rejected rejected) {
    boolean byEnded = new Principal(envelope.principal()).key().filter(ended::contains).isPresent();
    if (byEnded && rejected.reason() == RejectionReason.NOT_ALLOWED) {
      coverage.saw(Happening.ENDED_KEY_REFUSED);
    }
  }

  /** A retried change gets its original result, even if the caller's key was revoked meanwhile. */
  private boolean isRepeat(Envelope envelope, AccessOutcome outcome) {
    ApiKeyRecord known =
        outcome instanceof AccessOutcome.ApiKeyStored(ApiKeyRecord key) ? live.get(key.id()) : null;
    return known != null
        && known.lastChange().nonce() == envelope.nonce()
        && known.lastChange().incarnation().equals(envelope.incarnation());
  }

  private void checkKey(Envelope envelope, long timeMillis) {
    ApiKeyRecord key = new Principal(envelope.principal()).key().map(live::get).orElse(null);
    if (key == null
        || (key.lifetime().endMillis() != 0 && key.lifetime().endMillis() <= timeMillis)) {
      throw new InvariantViolation(
          Invariant.ENDED_KEY_CHANGES_NOTHING,
          "%s was granted to '%s', which is %s"
              .formatted(envelope.command(), envelope.principal(), key == null ? "no key" : key));
    }
  }

  /** Checks that the rows are exactly the live keys, and that the key counters match them. */
  void checkRows(SimulatedStore after) {
    Map<TenantId, Long> counted = new HashMap<>();
    Set<AccessKeyId> roots = new TreeSet<>();
    Set<AccessKeyId> keys = new HashSet<>();
    after
        .table(ApiKeyRecord.TABLE)
        .scanAll((id, key) -> {
          counted.merge(key.tenant(), 1L, Long::sum);
          if (key.terms().grants().isRoot()) {
            roots.add(id);
          }
          return keys.add(id);
        });
    after
        .table(TenantRecord.TABLE)
        .scanAll((name, tenant) -> {
          long rows = counted.getOrDefault(name, 0L);
          counted.remove(name);
          if (tenant.keys() != rows) {
            throw miscounted("%s, which has %d keys".formatted(tenant, rows));
          }
          return true;
        });
    AccessRecord access = AccessRecord.of(after);
    if (!counted.isEmpty()
        || !keys.equals(live.keySet())
        || !roots.equals(new TreeSet<>(access.roots()))) {
      throw miscounted("%s, with root keys %s of %s".formatted(access, roots, keys));
    }
  }

  private static InvariantViolation miscounted(String what) {
    return new InvariantViolation(Invariant.KEYS_COUNTED, what);
  }
}
