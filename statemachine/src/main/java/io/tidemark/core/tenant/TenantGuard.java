package io.tidemark.core.tenant;

import io.tidemark.access.Permission;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessOutcome;
import io.tidemark.core.access.AccessRules;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.compensation.CompensationOutcome;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.lease.LeaseOutcome;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.register.RegisterOutcome;
import io.tidemark.core.series.SeriesOutcome;
import io.tidemark.core.state.Transition;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionOutcome;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;
import java.util.function.BiFunction;

/**
 * Applies the state of a tenant to every command that acts in it, and counts its usage.
 *
 * <ol>
 *   <li>Nothing acts in a deleted tenant, except its purge.
 *   <li>A suspended tenant gets nothing new. The command is decided first, and rolled back if it
 *       was no replay or renewal. {@code PoolRules} and {@code KeyUpdateRules} check this
 *       themselves, because their outcomes don't show what is new.
 * </ol>
 */
public final class TenantGuard {

  private TenantGuard() {}

  /** Decides a command by the rules of its subject, as far as its tenant's state allows. */
  public static Outcome decide(
      Transition transition, Envelope envelope, BiFunction<Transition, Envelope, Outcome> rules) {
    if (transition.featureLevel() < FeatureLevel.TENANT_STATES
        || envelope.command() instanceof TenantCommand.PurgeRows) {
      return rules.apply(transition, envelope);
    }
    TenantRecord tenant =
        envelope.tenant().equals(TenantId.DEFAULT)
            ? TenantRecord.BEGINNING
            : TenantRecord.of(transition.view(), envelope.tenant());
    if (tenant == null) {
      return AccessRules.unknownTenant(envelope.tenant());
    }
    Outcome outcome = rules.apply(transition, envelope);
    if (tenant.suspended() && isNew(transition, envelope, outcome)) {
      return AccessRules.suspendedTenant(tenant.name());
    }
    DailyUsage.count(transition, envelope, outcome);
    return outcome;
  }

  private static boolean isNew(Transition transition, Envelope envelope, Outcome outcome) {
    Command command = envelope.command();
    return switch (outcome) {
      case LineOutcome.RangeReserved _,
          SeriesOutcome.Taken _,
          IdempotentOutcome.IdsKept _,
          AccessOutcome.QuotaTaken _ ->
          true;
      case LineOutcome.HighWaterMarkRaised o ->
          transition.featureLevel() >= FeatureLevel.SUSPENDED_SETS
              && o.from() < o.to()
              && isRedisSet(command);
      case IdempotentOutcome.Executed o ->
          !o.replayed() && isNew(transition, envelope, o.stored().outcome());
      case IdempotentOutcome.RefBound o ->
          !o.replayed()
              && (command instanceof IdempotentCommand.BindRef
                  || command instanceof IdempotentCommand.BindId);
      case TransactionOutcome.TransactionStored o ->
          !o.replayed() && command instanceof TransactionCommand.Reserve;
      case RegisterOutcome.Imported o -> o.imported() > 0;
      case SeriesOutcome.Seeded _ -> transition.written() > 0;
      case LeaseOutcome.Leased o -> !o.renewed();
      case NamespaceOutcome.NamespacePut o -> o.created() && transition.written() > 0;
      case CompensationOutcome.DestinationPut o -> o.created();
      // Root may give it a key for its last export.
      case AccessOutcome.ApiKeyStored _ ->
          unwrapped(command) instanceof AccessCommand.CreateKey
              && AccessRules.denied(transition, envelope, Permission.ROOT) != null;
      default -> false;
    };
  }

  private static boolean isRedisSet(Command command) {
    return unwrapped(command) instanceof LineCommand.SkipValues skip && skip.isRedisSet();
  }

  private static Command unwrapped(Command command) {
    return command instanceof IdempotentCommand.Execute execute ? execute.command() : command;
  }
}
