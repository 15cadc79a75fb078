package io.tidemark.client;

/**
 * Generates strictly increasing IDs: an ID requested after another was received is larger, across
 * all clients and nodes. Each ID takes a request that a majority of the nodes writes to disk.
 */
public final class OrderedIds {
  private final String namespace;
  private final TidemarkClient client;

  /** Whether the namespace is known to be ordered and frozen, so it needs no more checks. */
  private volatile boolean verified;

  OrderedIds(String namespace, TidemarkClient client) {
    this.namespace = namespace;
    this.client = client;
  }

  /**
   * Returns the next ID.
   *
   * @throws TidemarkException if the request fails, or the namespace is not ordered. To check that,
   *     the first call reads the rule, so the API key also needs the role {@code reader}
   */
  public String next() {
    if (!verified) {
      verified = isFrozen();
    }
    return client.generate(namespace);
  }

  /** Throws unless the namespace is ordered, and returns whether its rule is frozen. */
  private boolean isFrozen() {
    JsonObject rule = Waiting.await(client.async().rule(namespace));
    Object mode = rule.fields().getOrDefault("mode", "");
    if (!mode.equals("monotonic") && !"timestamp".equals(rule.fields().get("kind"))) {
      throw TidemarkException.refused(
          "not_ordered",
          "the IDs of %s don't increase across the cluster: only timestamps and sequences in mode monotonic do"
              .formatted(namespace));
    }
    return Boolean.TRUE.equals(rule.fields().get("frozen"));
  }
}
