package io.tidemark.client;

import java.util.concurrent.CompletableFuture;

public final class PrefetchedIds {
  private PrefetchedIds() {}

  public native String next();

  public native CompletableFuture<String> nextAsync();
}
