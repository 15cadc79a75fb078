package io.tidemark.node.random;

import io.tidemark.core.access.AccessOutcome;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.lease.LeaseCommand;
import io.tidemark.core.lease.LeaseOutcome;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.register.RegisterCommand;
import io.tidemark.core.register.RegisterOutcome;
import io.tidemark.core.series.SeriesOutcome;
import io.tidemark.core.state.EventHead;
import io.tidemark.core.tenant.DailyUsage;
import io.tidemark.core.tenant.TenantCommand;
import io.tidemark.core.tenant.TenantOutcome;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionOutcome;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.register.event.EventService;
import io.tidemark.node.tenant.TenantState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The state of each tenant, what it has created, and what it must be billed for.
 *
 * <ol>
 *   <li>A tenant that reuses a name starts with nothing.
 *   <li>A replay returns only what the same tenant has created.
 *   <li>A suspended tenant creates nothing, and no command but its purge acts in a deleted one.
 * </ol>
 */
final class TenantLedger {
  static final String ISOLATED = "a tenant sees only its own data";

  private static final long DAY_MILLIS = 86_400_000;

  /** Something that a tenant has created. */
  record Possession(String kind, Object name) {
    static Possession ref(NamespaceName namespace, String ref) {
      return new Possession("ref", namespace + "/" + ref);
    }

    static Possession transaction(String id) {
      return new Possession("transaction", id);
    }

    static Possession lease(long token) {
      return new Possession("lease", token);
    }

    static Possession namespace(NamespaceName name) {
      return new Possession("namespace", name);
    }
  }

  /** One tenant, from its creation until another takes its name. */
  private static final class Account {
    final Set<Possession> possessions = new HashSet<>();
    final TreeMap<Long, DailyUsage> usage = new TreeMap<>();
    final long firstEvent;
    TenantState state = TenantState.ACTIVE;

    Account(long firstEvent) {
      this.firstEvent = firstEvent;
    }

    Account copy() {
      Account copy = new Account(firstEvent);
      copy.possessions.addAll(possessions);
      copy.usage.putAll(usage);
      copy.state = state;
      return copy;
    }
  }

  private final Cluster cluster;
  private final Map<TenantId, Account> accounts = new HashMap<>();

  /** The last successful request that can be replayed, and the replicated time of its reply. */
  private List<Object> lastGranted = List.of();

  TenantLedger(Cluster cluster) {
    this.cluster = cluster;
  }

  synchronized void applied(Envelope envelope, Outcome outcome) {
    TenantId tenant = envelope.tenant();
    Command command = envelope.command();
    Optional<Possession> asked = replayable(command);
    List<Object> request = List.of(tenant, asked, cluster.replicatedMillis());
    if (outcome instanceof Outcome.Rejected rejected) {
      if (rejected.reason() == RejectionReason.TENANT_SUSPENDED
          && (state(tenant) != TenantState.SUSPENDED || request.equals(lastGranted))) {
        throw new Violation(
            "a suspension refuses only its tenant's new requests", envelope.toString());
      }
      return;
    }
    if (!TenantState.LIVE.contains(state(tenant))
        && !(command instanceof TenantCommand.PurgeRows)) {
      throw new Violation("nothing acts in a deleted tenant", envelope.toString());
    }
    if (asked.isPresent()) {
      lastGranted = request;
      if (isReplay(outcome)) {
        requireOwn(tenant, asked.get());
        if (state(tenant) == TenantState.SUSPENDED) {
          cluster.reached(Coverage.Milestone.REPLAY_WHILE_SUSPENDED);
        }
      }
    }
    if (state(tenant) == TenantState.SUSPENDED && isNew(tenant, command, outcome)) {
      throw new Violation("a suspended tenant gets nothing new", outcome.toString());
    }
    Stream.concat(asked.stream(), created(command, outcome))
        .forEach(account(tenant).possessions::add);
    followState(command, outcome);
  }

  /** Records what a response has just acknowledged as new. */
  synchronized void bill(TenantId tenant, long documents, long imported, long transactions) {
    if (documents + imported + transactions > 0) {
      long day = today();
      DailyUsage before = account(tenant).usage.getOrDefault(day, new DailyUsage(day, 0, 0, 0));
      account(tenant)
          .usage
          .put(
              day,
              new DailyUsage(
                  day,
                  before.documents() + documents,
                  before.imported() + imported,
                  before.transactions() + transactions));
    }
  }

  synchronized List<DailyUsage> usage(TenantId tenant) {
    return List.copyOf(
        account(tenant).usage.tailMap(today() - DailyUsage.DAYS_KEPT, false).values());
  }

  synchronized TenantState state(TenantId tenant) {
    return account(tenant).state;
  }

  /** Returns whether the tenant's purge has begun. */
  boolean isErased(TenantId tenant) {
    return state(tenant) == TenantState.PURGING || state(tenant) == TenantState.PURGED;
  }

  /** Checks something that the tenant was shown. */
  synchronized void requireOwn(TenantId tenant, Possession shown) {
    if (!account(tenant).possessions.contains(shown)) {
      throw new Violation(
          "%s (%s)".formatted(ISOLATED, shown.kind()), tenant + " sees " + shown.name());
    }
  }

  synchronized void requireOwn(TenantId tenant, EventService.Event shown) {
    long number = Long.parseLong(shown.id().substring(shown.id().lastIndexOf('-') + 1));
    if (number < account(tenant).firstEvent
        || !shown.line().contains("\"tenant\":\"" + tenant + "\",\"principal\"")) {
      throw new Violation(ISOLATED + " (event)", tenant + " sees " + shown.line());
    }
  }

  synchronized TenantLedger copy() {
    TenantLedger copy = new TenantLedger(cluster);
    copy.restore(this);
    return copy;
  }

  synchronized void restore(TenantLedger backup) {
    lastGranted = List.of();
    accounts.clear();
    backup.accounts.forEach((tenant, account) -> accounts.put(tenant, account.copy()));
  }

  private void followState(Command command, Outcome outcome) {
    switch (outcome) {
      case AccessOutcome.TenantStored _ when command instanceof TenantCommand.SetSuspended c ->
          account(c.tenant()).state = c.suspended() ? TenantState.SUSPENDED : TenantState.ACTIVE;
      case AccessOutcome.TenantStored o when o.created() ->
          activate(o.tenant().name(), command instanceof TenantCommand.Undelete);
      case AccessOutcome.TenantDeleted(TenantId tenant) ->
          account(tenant).state = TenantState.DELETED;
      case TenantOutcome.PurgeProgress o ->
          account(o.tenant().last().name()).state =
              o.finished() ? TenantState.PURGED : TenantState.PURGING;
      default -> {}
    }
  }

  private void activate(TenantId tenant, boolean undeleted) {
    if (isErased(tenant)) {
      throw new Violation("a purged name is never used again", tenant.value());
    }
    if (undeleted) {
      cluster.reached(Coverage.Milestone.UNDELETED);
    } else {
      if (!account(tenant).possessions.isEmpty()) {
        cluster.reached(Coverage.Milestone.NAME_REUSED);
      }
      accounts.put(tenant, new Account(cluster.log().read(EventHead::of).next()));
      cluster.ledger.nameReused(tenant);
    }
    account(tenant).state = TenantState.ACTIVE;
  }

  private boolean isNew(TenantId tenant, Command command, Outcome outcome) {
    return switch (outcome) {
      case LineOutcome.RangeReserved _, SeriesOutcome.Taken _, AccessOutcome.QuotaTaken _ -> true;
      case IdempotentOutcome.Executed o
          when o.stored().outcome() instanceof LineOutcome.HighWaterMarkRaised ->
          false;
      case RegisterOutcome.Imported o -> o.imported() > 0;
      case LeaseOutcome _, NamespaceOutcome _ ->
          !created(command, outcome).allMatch(account(tenant).possessions::contains);
      default -> replayable(command).isPresent() && !isReplay(outcome);
    };
  }

  private static Optional<Possession> replayable(Command command) {
    return switch (command) {
      case IdempotentCommand.Execute c ->
          Optional.of(new Possession("idempotency key", c.request()));
      case IdempotentCommand.BindRef c ->
          Optional.of(Possession.ref(c.reservation().namespace(), c.ref()));
      case IdempotentCommand.BindId c -> Optional.of(Possession.ref(c.namespace(), c.ref()));
      case TransactionCommand.Reserve c -> Optional.of(Possession.transaction(c.id()));
      default -> Optional.empty();
    };
  }

  private static Stream<Possession> created(Command command, Outcome outcome) {
    return switch (command) {
      case RegisterCommand.Import c ->
          c.rows().stream()
              .flatMap(row ->
                  Stream.of(
                      Possession.ref(c.namespace(), row.ref()),
                      Possession.transaction(row.transaction())));
      // It leaves a record even if it arrives before the opening.
      case TransactionCommand.VoidTransaction c when !isReplay(outcome) ->
          Stream.of(Possession.transaction(c.id()));
      case NamespaceCommand.PutNamespace c -> Stream.of(Possession.namespace(c.namespace()));
      case LeaseCommand.ClaimNumber c -> Stream.of(new Possession("worker number", c.holder()));
      case LeaseCommand.Acquire _ when outcome instanceof LeaseOutcome.Leased o && !o.renewed() ->
          Stream.of(Possession.lease(o.lease().token()));
      default -> Stream.empty();
    };
  }

  private static boolean isReplay(Outcome outcome) {
    return switch (outcome) {
      case IdempotentOutcome.Executed o -> o.replayed();
      case IdempotentOutcome.RefBound o -> o.replayed();
      case TransactionOutcome.TransactionStored o -> o.replayed();
      default -> false;
    };
  }

  private Account account(TenantId tenant) {
    return accounts.computeIfAbsent(tenant, _ -> new Account(0));
  }

  private long today() {
    return cluster.replicatedMillis() / DAY_MILLIS;
  }
}
