package io.tidemark.client;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

public final class AsyncSeriesCounters {
  private AsyncSeriesCounters() {}

  public native CompletableFuture<String> next(String a);

  public native CompletableFuture<String> next(String a, String b);

  public native CompletableFuture<List<String>> nextInEach(List<String> a);

  public native CompletableFuture<List<String>> nextInEach(List<String> a, String b);

  public native CompletableFuture<Map<String, String>> last(List<String> a);

  public native CompletableFuture<Void> delete(String a);
}
