package io.tidemark.node.random;

import io.tidemark.core.state.TableId;
import io.tidemark.core.tenant.PurgeCursor;
import io.tidemark.core.tenant.TenantCommand;
import io.tidemark.core.tenant.TenantOutcome;
import io.tidemark.core.value.TenantId;
import io.tidemark.encoding.Schema;
import io.tidemark.encoding.TableEncoding;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.tenant.TenantState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Carries out the purges of one cluster, as its changing leaders would. It finds a tenant's rows by
 * their text, so its checks don't depend on the product's list of tables.
 */
final class Purges {
  /** More than a purge needs, even with its stray commands. */
  static final int COMMANDS_MAX = 200;

  /** The tables that may name a purged tenant, for good or until their rows expire. */
  private static final Set<String> KEPT =
      Set.of("deleted_tenants", "events", "answers", "restores", "compensation_sweep");

  /** The queues that drop a purged tenant's row when it is due, which takes an hour at most. */
  private static final Set<String> QUEUES =
      Set.of("reserved", "retention_sweeps", "retention_queued");

  /** The tables that any command may change. */
  private static final Set<String> CHANGING = Set.of("events", "event_head", "age", "time_step");

  private final List<TenantCommand.PurgeRows> earlier = new ArrayList<>();
  private PurgeCursor cursor = new PurgeCursor();

  /** Proposes some commands, if the tenant is being purged. No other purge may be unfinished. */
  void advance(Client client, TenantId tenant, int commands, SplittableRandom random) {
    Cluster cluster = client.cluster();
    if (!cluster.tenants.isErased(tenant)) {
      return;
    }
    Predicate<String> ofOthers = names(tenant).negate();
    List<String> before = rows(cluster, CHANGING::contains, ofOthers);
    for (int i = 0; i < commands; i++) {
      cluster.log().read(cursor::next).ifPresent(next -> step(client, next, random));
    }
    if (!earlier.isEmpty()) {
      propose(client, earlier.get(random.nextInt(earlier.size())));
    }
    List<String> after = rows(cluster, CHANGING::contains, ofOthers);
    if (!before.equals(after)) {
      throw new Violation(
          "a purge changes no row of others",
          before.stream().filter(row -> !after.contains(row)).toList().toString());
    }
    if (cluster.tenants.state(tenant) == TenantState.PURGED) {
      requireNoRows(cluster, tenant, table -> KEPT.contains(table) || QUEUES.contains(table));
    } else if (commands == COMMANDS_MAX) {
      throw new Violation("a purge ends", tenant.value());
    }
  }

  /** Checks that the queues drop a purged tenant, and that nothing brings its rows back. */
  static void checkLater(Client client, TenantId tenant) {
    Cluster cluster = client.cluster();
    if (cluster.tenants.state(tenant) == TenantState.PURGED) {
      long behindMillis = Math.max(0, cluster.replicatedMillis() - cluster.clock.millis());
      NodeSteps.pass(Duration.ofHours(2).plusMillis(behindMillis)).run(client);
      requireNoRows(cluster, tenant, KEPT::contains);
      cluster.reached(Coverage.Milestone.PURGED);
    }
  }

  private void step(Client client, TenantCommand.PurgeRows next, SplittableRandom random) {
    earlier.add(next);
    switch (random.nextInt(10)) {
      case 0 -> cursor = new PurgeCursor(); // The leader changes, and its command may arrive later.
      case 1 -> propose(client, earlier.get(random.nextInt(earlier.size())));
      case 2, 3 ->
          propose(
              client,
              new TenantCommand.PurgeRows(
                  next.tenant(), someKeys(client.cluster(), next.keys().table(), random), false));
      default -> {
        propose(client, next);
        cursor.advance();
      }
    }
  }

  /** Returns about half of a table's keys, whoever owns them. */
  private static <K extends Comparable<? super K>> TenantCommand.Keys<K> someKeys(
      Cluster cluster, TableId<K, ?> table, SplittableRandom random) {
    Set<K> all = cluster.log().read(view -> Backups.rows(view, table).keySet());
    return new TenantCommand.Keys<>(table, all.stream().filter(_ -> random.nextBoolean()).toList());
  }

  private static void propose(Client client, TenantCommand.PurgeRows command) {
    if (!command.keys().list().isEmpty()) {
      client.note(command.toString());
    }
    client.cluster().clock.requestBegins();
    Proposal proposal =
        client.node().proposer.propose(command, RequestContext.ofNode(command.tenant())).join();
    client.cluster().log().settle();
    if (!(proposal instanceof Proposal.Decided(_, TenantOutcome.PurgeProgress _, _))) {
      throw new Violation("the commands of a purge are accepted", proposal.toString());
    }
  }

  private static void requireNoRows(
      Cluster cluster, TenantId tenant, Predicate<String> skippedTables) {
    List<String> left = rows(cluster, skippedTables, names(tenant));
    if (!left.isEmpty()) {
      throw new Violation("a purge leaves no row of its tenant", left.toString());
    }
  }

  private static Predicate<String> names(TenantId tenant) {
    return Pattern.compile("\\b" + tenant + "\\b").asPredicate();
  }

  private static List<String> rows(
      Cluster cluster, Predicate<String> skippedTables, Predicate<String> wanted) {
    List<String> rows = new ArrayList<>();
    for (TableEncoding<?, ?> table : Schema.CURRENT.tables()) {
      if (!skippedTables.test(table.id().name())) {
        Map<?, ?> stored = cluster.log().read(view -> Backups.rows(view, table.id()));
        stored.forEach((key, row) -> rows.add(table.id() + " " + key + " " + row));
      }
    }
    return rows.stream().filter(wanted).toList();
  }
}
