package io.tidemark.core.transaction;

import io.tidemark.access.NamePattern;
import io.tidemark.core.value.NamespaceName;
import java.util.List;

/**
 * The namespaces that a transaction belongs to. They decide who may see or change it and its
 * compensations.
 *
 * @param namespaces those of its items
 * @param owner where its opener could issue, if it has no items; unstated if it was opened without
 *     a key or below feature level 13
 * @param voiders the scopes of the callers that voided it, if it was never opened
 */
public record TransactionScope(
    List<NamespaceName> namespaces, IssueScope owner, List<IssueScope> voiders) {

  /** The scope of a transaction that belongs to no namespace in particular. */
  public static final TransactionScope NONE = of(List.of(), IssueScope.UNSTATED);

  public TransactionScope {
    namespaces = List.copyOf(namespaces);
    voiders = List.copyOf(voiders);
  }

  static TransactionScope of(List<NamespaceName> namespaces, IssueScope owner) {
    return new TransactionScope(namespaces, owner, List.of());
  }

  /**
   * Returns whether a permission for these namespaces extends to the transaction. An early void
   * concerns everyone whose opening it could forbid, so one namespace in common is enough there.
   */
  public boolean isWithin(List<NamePattern> allowed) {
    IssueScope scope = new IssueScope(allowed);
    return scope.isStated()
        && namespaces.stream().allMatch(scope::includes)
        && scope.covers(owner)
        && (voiders.isEmpty() || voiders.stream().anyMatch(scope::overlaps));
  }

  /** Returns the namespaces that a caller needs, to follow "the permission for" in a message. */
  public String describe() {
    if (!voiders.isEmpty()) {
      return "a namespace of the key that voided it";
    }
    return owner.isStated()
        ? "all namespaces in which the key that opened it may issue"
        : "all of its namespaces";
  }
}
