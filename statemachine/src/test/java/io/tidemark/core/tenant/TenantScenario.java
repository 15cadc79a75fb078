package io.tidemark.core.tenant;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.Principal;
import io.tidemark.access.SecretHash;
import io.tidemark.core.TestCluster;
import io.tidemark.core.TestCommands;
import io.tidemark.core.TestProcess;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessOutcome;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.TableId;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;

/** A cluster with a root key, for the tests of tenants. */
abstract class TenantScenario {
  static final TenantId ACME = new TenantId("acme");
  static final AccessKeyId ROOT = new AccessKeyId("root000000000000");
  static final AccessKeyId SHOP = new AccessKeyId("shop000000000000");
  static final SecretHash SECRET = SecretHash.of("secret");
  static final long DAY = 86_400_000;

  final TestCluster cluster = TestCluster.withTime();
  TestProcess n1 = cluster.start("n1");

  @BeforeEach
  void makeRoot() {
    propose(Principal.ofDisk("n1"), TenantId.DEFAULT, new AccessCommand.ResetRootKey(ROOT, SECRET));
  }

  Outcome propose(Principal principal, TenantId tenant, Command command) {
    return cluster
        .apply(
            new Envelope(
                n1.node(),
                n1.incarnation(),
                cluster.nowMillis(),
                cluster.nextNonce(),
                tenant,
                principal.text(),
                "r-1",
                command.featureLevel(),
                command))
        .outcome();
  }

  Outcome byRoot(TenantId tenant, Command command) {
    return propose(Principal.of(ROOT), tenant, command);
  }

  Outcome put(TenantId tenant, String namespace) {
    return propose(
        Principal.ANONYMOUS,
        tenant,
        TestCommands.putNamespace(
            new NamespaceName(namespace),
            NamespaceRule.of(SequenceRule.DEFAULT),
            Precondition.none()));
  }

  void limit(long perDay, long namespaces) {
    assertInstanceOf(
        AccessOutcome.TenantStored.class,
        byRoot(
            TenantId.DEFAULT,
            new AccessCommand.PutTenant(ACME, new TenantLimits(0, perDay, namespaces))));
  }

  Outcome accepted(TenantId tenant, Command command) {
    Outcome outcome = byRoot(tenant, command);
    assertFalse(outcome instanceof Outcome.Rejected, outcome::toString);
    return outcome;
  }

  /** Deletes the tenant with these namespaces. */
  void delete(NamespaceName... namespaces) {
    for (NamespaceName name : namespaces) {
      accepted(ACME, new NamespaceCommand.DeleteNamespace(name, Precondition.none()));
    }
    accepted(TenantId.DEFAULT, new AccessCommand.DeleteTenant(ACME));
  }

  /** Returns the names of the tables whose keys or records contain the text. */
  Set<String> tablesWith(String text) {
    return cluster.dump().entrySet().stream()
        .filter(row -> row.toString().contains(text))
        .map(row -> row.getKey().split(" ", 2)[0])
        .collect(Collectors.toSet());
  }

  /** Purges the deleted tenant, and returns the tables that had rows of it. */
  List<TableId<?, ?>> purgedTables() {
    accepted(TenantId.DEFAULT, new TenantCommand.BeginPurge(ACME));
    PurgeCursor cursor = new PurgeCursor();
    Set<TableId<?, ?>> tables = new LinkedHashSet<>();
    for (var next = cluster.store.read(cursor::next);
        next.isPresent();
        next = cluster.store.read(cursor::next)) {
      tables.add(next.get().keys().table());
      accepted(ACME, next.get());
      cursor.advance();
    }
    return List.copyOf(tables);
  }
}
