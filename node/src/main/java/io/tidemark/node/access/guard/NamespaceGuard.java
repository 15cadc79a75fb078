package io.tidemark.node.access.guard;

import io.tidemark.access.NamePattern;
import io.tidemark.access.Permission;
import io.tidemark.core.transaction.TransactionScope;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.request.Caller;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Refuses an operation unless the caller has a permission in every namespace that it affects. The
 * check stops at the first refusal, so a refused request is counted once. An operation that affects
 * no namespace needs the permission in at least one.
 */
final class NamespaceGuard {

  private final Admission admission;

  NamespaceGuard(Admission admission) {
    this.admission = admission;
  }

  /** Requires the permission in all the namespaces. */
  void require(Caller caller, Permission permission, List<NamespaceName> namespaces) {
    check(caller, _ -> permission, namespaces);
  }

  /** Requires that the caller may either read or issue in each of the namespaces. */
  void requireReadOrIssue(Caller caller, List<NamespaceName> namespaces) {
    check(caller, name -> readOrIssue(caller, name), namespaces);
  }

  /** Requires that the permission extends to a transaction. */
  void require(Caller caller, Permission permission, TransactionScope transaction) {
    require(caller, permission, transaction.namespaces());
    requireOwn(caller, transaction, permission);
  }

  /** Requires that the caller may read a transaction, or issue in it. */
  void requireReadOrIssue(Caller caller, TransactionScope transaction) {
    requireReadOrIssue(caller, transaction.namespaces());
    requireOwn(caller, transaction, Permission.READ, Permission.ISSUE);
  }

  /** Checks a transaction without items, which belongs to the key that opened or voided it. */
  private void requireOwn(Caller caller, TransactionScope transaction, Permission... anyOf) {
    List<NamePattern> granted = caller.grants().namespaces(anyOf);
    // Without any grant, the denial has been recorded already.
    if (transaction.namespaces().isEmpty()
        && !granted.isEmpty()
        && !transaction.isWithin(granted)) {
      admission.deny(
          caller,
          anyOf[0],
          "this transaction needs the permission %s for %s, which %s doesn't have"
              .formatted(anyOf[0].word(), transaction.describe(), caller.principal()));
    }
  }

  /** Returns the permission to check where either of the two suffices. */
  static Permission readOrIssue(Caller caller, @Nullable NamespaceName namespace) {
    return caller.may(Permission.ISSUE, namespace) ? Permission.ISSUE : Permission.READ;
  }

  private void check(
      Caller caller,
      Function<@Nullable NamespaceName, Permission> required,
      List<NamespaceName> namespaces) {
    if (namespaces.isEmpty()) {
      admission.require(caller, required.apply(null), null);
    }
    namespaces.forEach(name -> admission.require(caller, required.apply(name), name));
  }
}
