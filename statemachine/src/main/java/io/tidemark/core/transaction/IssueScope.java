package io.tidemark.core.transaction;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Permission;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.value.NamespaceName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The namespaces in which a caller was allowed to issue when it made a request. */
public record IssueScope(List<NamePattern> patterns) {

  /** The scope of a command that doesn't state one. */
  public static final IssueScope UNSTATED = new IssueScope(List.of());

  /** Every namespace of the tenant. */
  public static final IssueScope ALL = new IssueScope(List.of(NamePattern.ANY));

  /** The maximum number of patterns in a caller's grants. */
  public static final int PATTERNS_MAX = Grants.COUNT_MAX * Grant.NAMESPACES_MAX;

  public IssueScope {
    patterns = List.copyOf(patterns);
  }

  /** Returns the namespaces in which these grants allow issuing. */
  public static IssueScope of(Grants grants) {
    List<NamePattern> patterns = grants.namespaces(Permission.ISSUE);
    return patterns.contains(NamePattern.ANY) ? ALL : new IssueScope(patterns);
  }

  /**
   * Returns a rejection if this scope is stated and the transaction is outside it, or null.
   *
   * @param action what the caller does to the transaction, such as "voiding"
   */
  public @Nullable Rejected refusal(TransactionRecord transaction, String action) {
    // Whether an early void binds a caller is for EarlyVoids to decide.
    return !isStated() || !transaction.wasOpened() || transaction.scope().isWithin(patterns)
        ? null
        : Rejected.of(
            RejectionReason.NOT_ALLOWED,
            "%s transaction %s needs the permission issue for %s"
                .formatted(action, transaction.id(), transaction.scope().describe()));
  }

  public boolean isStated() {
    return !patterns.isEmpty();
  }

  public boolean includes(NamespaceName namespace) {
    return patterns.stream().anyMatch(pattern -> pattern.matches(namespace.value()));
  }

  boolean overlaps(IssueScope other) {
    return other.patterns.stream()
        .anyMatch(its -> patterns.stream().anyMatch(own -> own.covers(its) || its.covers(own)));
  }

  boolean covers(IssueScope other) {
    return other.patterns.stream()
        .allMatch(wanted -> patterns.stream().anyMatch(own -> own.covers(wanted)));
  }
}
