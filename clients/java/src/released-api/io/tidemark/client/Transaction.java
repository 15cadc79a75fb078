package io.tidemark.client;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

public final class Transaction {
  private Transaction() {}

  public native String id();

  public native String attempt();

  public native Transaction.State state();

  public native String ref();

  public native String reason();

  public native Optional<Instant> expiresAt();

  public native List<Transaction.Numbers> numbers();

  public native List<Transaction.Item> items();

  public native List<String> ids(String a);

  public native String toString();

  public enum State {
    OPEN,
    COMMITTED,
    VOIDED,
    EXPIRED,
    CANCELLED,
    UNKNOWN
  }

  public record Numbers(String namespace, int count, List<String> ids) {}

  public record Item(
      Transaction.Numbers numbers,
      Optional<String> series,
      Optional<String> date,
      Optional<String> period) {}
}
