package io.tidemark.tools.event;

/** The scope of an event feed, as nodes report it: {@code cluster} or {@code tenant:NAME}. */
public final class FeedScope {

  /** The events of all tenants. */
  public static final String CLUSTER = "cluster";

  /** The prefix of a single tenant's scope. */
  public static final String TENANT = "tenant:";

  private FeedScope() {}

  /** Describes a scope for users. {@code scope} is empty if the node is too old to report one. */
  public static String describe(String scope) {
    if (scope.isEmpty()) {
      return "scope unknown: this node is too old to report it, and shows the events of all"
          + " tenants only to a root key";
    }
    return scope.equals(CLUSTER)
        ? "scope cluster: the events of all tenants"
        : "scope %s: the events of this tenant only; a key with role cluster-auditor reads all"
            .formatted(scope);
  }
}
