package io.tidemark.tools.event;

/** The scope of an event feed, as nodes report it: {@code cluster} or {@code tenant:NAME}. */
public final class FeedScope {

  /** The events of all tenants. */
  public static final String CLUSTER = "cluster";

  /** The prefix of a single tenant's scope. */
  public static final String TENANT = "tenant:";

  private FeedScope() {}

  /** Describes a scope for users. */
  public static String describe(String scope) {
    return scope.equals(CLUSTER)
        ? "scope cluster: the events of all tenants"
        : "scope %s: the events of this tenant only; a key with role cluster-auditor reads all"
            .formatted(scope);
  }
}
