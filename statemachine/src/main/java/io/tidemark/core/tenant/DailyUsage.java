package io.tidemark.core.tenant;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.register.RegisterOutcome;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionItem;
import io.tidemark.core.transaction.TransactionOutcome;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * What a tenant has added to the register on one day. Replays don't count.
 *
 * @param day the UTC day in replicated time, counted from 1970-01-01
 * @param documents IDs that it got for a ref, for an idempotency key in a gapless sequence, or by a
 *     commit
 * @param imported documents that it imported
 * @param transactions transactions that it opened
 */
public record DailyUsage(long day, long documents, long imported, long transactions) {

  /** Where these records are stored. */
  public static final TableId<Key, DailyUsage> TABLE =
      new TableId<>("tenant_usage", 74, FeatureLevel.TENANT_USAGE, 20_000_000);

  /** A tenant has this many slots, which the days use in turn. So nothing needs to be deleted. */
  public static final int DAYS_KEPT = 100;

  static final long DAY_MILLIS = 86_400_000;

  /** Identifies one of a tenant's slots. */
  public record Key(TenantId tenant, int slot) implements Comparable<Key> {
    private static final Comparator<Key> ORDER =
        Comparator.comparing(Key::tenant).thenComparingInt(Key::slot);

    @Override
    public int compareTo(Key other) {
      return ORDER.compare(this, other);
    }
  }

  /** Returns the kept days on which the tenant used anything, oldest first. */
  public static List<DailyUsage> of(View view, TenantId tenant) {
    long today = view.cluster().replicatedTimeMillis() / DAY_MILLIS;
    List<DailyUsage> days = new ArrayList<>();
    view.table(TABLE)
        .scanNumbers(
            new Key(tenant, 0),
            key -> key.tenant().equals(tenant),
            (_, usage) -> usage.day <= today - DAYS_KEPT || days.add(usage));
    days.sort(Comparator.comparingLong(DailyUsage::day));
    return days;
  }

  /** Counts what a command has added. */
  static void count(Transition transition, Envelope envelope, Outcome outcome) {
    long documents = documents(transition, envelope, outcome);
    long imported = outcome instanceof RegisterOutcome.Imported o ? o.imported() : 0;
    long transactions =
        envelope.command() instanceof TransactionCommand.Reserve
                && outcome instanceof TransactionOutcome.TransactionStored o
                && !o.replayed()
            ? 1
            : 0;
    if (documents + imported + transactions == 0) {
      return;
    }
    long today = transition.replicatedTimeMillis() / DAY_MILLIS;
    Key key = new Key(envelope.tenant(), (int) (today % DAYS_KEPT));
    DailyUsage stored = transition.view().table(TABLE).get(key);
    DailyUsage before =
        stored != null && stored.day == today ? stored : new DailyUsage(today, 0, 0, 0);
    transition.put(
        TABLE,
        key,
        new DailyUsage(
            today,
            before.documents + documents,
            before.imported + imported,
            before.transactions + transactions));
  }

  private static long documents(Transition transition, Envelope envelope, Outcome outcome) {
    return switch (envelope.command()) {
      case IdempotentCommand.BindRef _, IdempotentCommand.BindId _
          when outcome instanceof IdempotentOutcome.RefBound o && !o.replayed() ->
          1;
      case IdempotentCommand.Execute(_, _, LineCommand.ReserveRange reservation)
          when outcome instanceof IdempotentOutcome.Executed o
              && !o.replayed()
              && o.stored().outcome() instanceof LineOutcome.RangeReserved reserved -> {
        NamespaceRecord namespace =
            NamespaceRules.live(transition, envelope.tenant(), reservation.namespace());
        yield namespace != null && namespace.isGapless() ? reserved.range().count() : 0;
      }
      case TransactionCommand.Commit _
          when outcome instanceof TransactionOutcome.TransactionStored o && !o.replayed() ->
          o.transaction().items().stream()
              .filter(TransactionItem::isAssigned)
              .mapToLong(TransactionItem::count)
              .sum();
      default -> 0;
    };
  }
}
