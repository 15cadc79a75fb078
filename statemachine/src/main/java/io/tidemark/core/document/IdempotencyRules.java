package io.tidemark.core.document;

import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessRules;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.SkipRules;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.namespace.RefHold;
import io.tidemark.core.series.SeriesCommand;
import io.tidemark.core.series.SeriesRules;
import io.tidemark.core.state.EntryIdempotencyRecords;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.state.IdempotencyIndex;
import io.tidemark.core.state.IdempotencyRecord;
import io.tidemark.core.state.IdempotencyRecordKey;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes requests idempotent across retries and nodes.
 *
 * <ol>
 *   <li>One command both looks up and executes a request. A retry is simply later in the log, so
 *       there is no lock and no waiting.
 *   <li>Only successful outcomes are stored. A rejection changes nothing, and a retry is decided
 *       again.
 *   <li>Records expire in {@linkplain Transition#servedMillis served time}, and later entries
 *       delete a few at a time. They are never evicted early: when the table is full, new requests
 *       are rejected. With several tenants, a tenant is also rejected once it has as many records
 *       as there is room left.
 * </ol>
 */
public final class IdempotencyRules {

  /**
   * The minimum number of expired records that a command deletes, so that deletion outpaces growth.
   */
  private static final int DELETED_MIN = 3;

  /** The minimum number that a clock report deletes, so that an idle cluster is cleaned up too. */
  public static final int DELETED_BY_CLOCK_MIN = 1_000;

  private IdempotencyRules() {}

  public static Outcome decide(
      Transition transition, Envelope envelope, IdempotentCommand command) {
    return switch (command) {
      case IdempotentCommand.Execute c -> execute(transition, envelope, c);
      case IdempotentCommand.KeepIds c -> keep(transition, envelope, c);
      case IdempotentCommand.BindRef c -> RefRules.bind(transition, envelope, c);
      case IdempotentCommand.BindId c -> RefRules.bindId(transition, envelope, c);
      case IdempotentCommand.CancelRef c -> RefRules.cancel(transition, envelope, c);
      case IdempotentCommand.EraseRef c -> RefRules.erase(transition, envelope, c);
    };
  }

  /** Returns whether a request has a record that has not expired. */
  public static boolean isKnown(View view, TenantId tenant, RequestHash request) {
    return IdempotencyIndex.isLive(view, keyOf(view, tenant, request));
  }

  /** Records outlive their tenant by a day, so the next tenant of that name uses other keys. */
  private static IdempotencyRecordKey keyOf(View view, TenantId tenant, RequestHash request) {
    long salt = TenantRecord.predecessorOf(view, tenant).nextEvent();
    return new IdempotencyRecordKey(
        tenant, salt == 0 ? request : RequestHash.of(List.of(request.hex(), Long.toString(salt))));
  }

  private static Outcome execute(
      Transition transition, Envelope envelope, IdempotentCommand.Execute command) {
    long now = transition.servedMillis();
    IdempotencyRecordKey key = keyOf(transition.view(), envelope.tenant(), command.request());
    EntryIdempotencyRecords records = transition.idempotencyRecords();
    IdempotencyRecord known = records.get(key);
    if (known != null && known.endMillis() > now) {
      return known.fingerprint().equals(command.fingerprint())
          ? new IdempotentOutcome.Executed(known, true, known.endMillis() - now)
          : Rejected.of(
              RejectionReason.KEY_REUSED,
              "this Idempotency-Key was used for another request; give each request its own");
    }
    records.scheduleExpiry(DELETED_MIN);
    Rejected full =
        refusal(
            transition.view(),
            envelope.tenant(),
            transition.limits().idempotencyRecords() - records.size(),
            records.sizeOf(envelope.tenant()));
    if (full != null) {
      return full;
    }
    Outcome outcome = execute(transition, envelope, command.command());
    if (outcome instanceof Rejected) {
      return outcome;
    }
    records.scheduleExpiry(DELETED_MIN * (outcome.idempotencyRecords() - 1));
    IdempotencyRecord record = transition.putIdempotencyRecord(key, command.fingerprint(), outcome);
    return new IdempotentOutcome.Executed(record, false, record.endMillis() - now);
  }

  /**
   * Returns a rejection if there is no room for another record of the tenant, or null.
   *
   * @param left how many more records the limit allows
   * @param own the number of records of this tenant
   */
  static @Nullable Rejected refusal(View view, TenantId tenant, long left, long own) {
    if (left <= 0) {
      return Rejected.of(
          RejectionReason.LIMIT_REACHED,
          "the cluster has reached its limit of idempotency records; they expire after a day, and "
              + HistoryLimits.advice(view));
    }
    if (own >= left && TenantRecord.areSeveral(view)) {
      return Rejected.of(
          RejectionReason.LIMIT_REACHED,
          "tenant %s has used its share of idempotency records; they expire after a day, and %s"
              .formatted(tenant, HistoryLimits.advice(view)));
    }
    return null;
  }

  private static Outcome execute(Transition transition, Envelope envelope, Command command) {
    return switch (command) {
      case LineCommand.ReserveRange c -> RefRules.reserveByKey(transition, envelope, c);
      case LineCommand.RaiseHighWaterMark c -> SkipRules.raise(transition, envelope, c);
      case LineCommand.SkipValues c -> SkipRules.skip(transition, envelope, c);
      case SeriesCommand.Take c -> take(transition, envelope, c);
      case SeriesCommand.Raise c -> SeriesRules.decide(transition, envelope, c);
      case IdempotentCommand.KeepIds c -> keep(transition, envelope, c);
      case AccessCommand.CreateKey c -> AccessRules.create(transition, envelope, c);
      case AccessCommand.RotateKey c -> AccessRules.rotate(transition, envelope, c);
      default ->
          Rejected.of(
              RejectionReason.BAD_COMMAND, "this command does not support an idempotency key");
    };
  }

  private static Outcome take(
      Transition transition, Envelope envelope, SeriesCommand.Take command) {
    NamespaceRecord namespace =
        NamespaceRules.live(transition, envelope.tenant(), command.namespace());
    Rejected held = namespace == null ? null : RefHold.of(transition.view()).refusal(namespace);
    return held != null ? held : SeriesRules.decide(transition, envelope, command);
  }

  private static Outcome keep(
      Transition transition, Envelope envelope, IdempotentCommand.KeepIds command) {
    if (command.ids().isEmpty() || command.ids().size() > IdempotentCommand.KeepIds.IDS_MAX) {
      return Rejected.of(
          RejectionReason.BAD_COMMAND,
          "%d IDs are not within 1..%d"
              .formatted(command.ids().size(), IdempotentCommand.KeepIds.IDS_MAX));
    }
    Rejected refusal = refusalToKeep(transition, envelope.tenant(), command);
    return refusal != null ? refusal : new IdempotentOutcome.IdsKept(command.ids());
  }

  private static @Nullable Rejected refusalToKeep(
      Transition transition, TenantId tenant, IdempotentCommand.KeepIds command) {
    RefHold hold = RefHold.of(transition.view());
    NamespaceName name = command.namespace();
    if (name == null) {
      return hold.refusalWithoutNamespace(tenant);
    }
    NamespaceRecord namespace = NamespaceRules.live(transition, tenant, name);
    if (namespace == null) {
      return NamespaceRules.notFound(name);
    }
    return namespace.generation() == command.generation()
        ? hold.refusal(namespace)
        : Rejected.of(
            RejectionReason.STALE_GENERATION,
            "namespace %s is at generation %d, not %d"
                .formatted(name, namespace.generation(), command.generation()));
  }
}
