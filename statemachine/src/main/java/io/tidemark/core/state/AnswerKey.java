package io.tidemark.core.state;

import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;
import java.util.Comparator;

/** Key of an idempotency record: the tenant, then the hash of the idempotency key. */
public record AnswerKey(TenantId tenant, RequestHash request) implements Comparable<AnswerKey> {

  private static final Comparator<AnswerKey> ORDER =
      Comparator.comparing(AnswerKey::tenant).thenComparing(AnswerKey::request);

  @Override
  public int compareTo(AnswerKey other) {
    return ORDER.compare(this, other);
  }
}
