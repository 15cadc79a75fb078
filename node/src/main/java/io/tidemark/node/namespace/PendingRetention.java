package io.tidemark.node.namespace;

import io.tidemark.core.namespace.FormerRetention;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.View;
import java.time.Instant;
import java.util.Optional;

/**
 * A shorter retention that has not taken effect yet.
 *
 * @param formerMillis the retention that is still in force; 0 for ever
 * @param until when that ends, unless an outage postpones it
 */
public record PendingRetention(long formerMillis, Instant until) {

  static Optional<PendingRetention> of(View view, NamespaceRecord namespace) {
    FormerRetention former = namespace.formerRetention();
    return !former.equals(FormerRetention.NONE)
            && former.isInForce(view, view.cluster().replicatedTimeMillis())
        ? Optional.of(
            new PendingRetention(former.millis(), Instant.ofEpochMilli(former.endMillis(view))))
        : Optional.empty();
  }
}
