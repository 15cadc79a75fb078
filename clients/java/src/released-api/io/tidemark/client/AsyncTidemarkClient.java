package io.tidemark.client;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

public final class AsyncTidemarkClient {
  private AsyncTidemarkClient() {}

  public native CompletableFuture<List<String>> generate(IdRequest a);

  public native CompletableFuture<String> generate(String a);

  public native CompletableFuture<List<String>> generate(String a, int b);

  public native CompletableFuture<Generated> generateWithState(IdRequest a);

  public native AsyncDocuments documents(String a);

  public native CompletableFuture<Optional<String>> find(String a, String b);

  public native CompletableFuture<DecodedId> decode(String a);

  public native CompletableFuture<DecodedId> decode(String a, String b);

  public native CompletableFuture<Transaction> begin();

  public native CompletableFuture<Transaction> reserve(TransactionRequest a);

  public native CompletableFuture<Transaction> commit(Transaction a);

  public native CompletableFuture<Transaction> commit(String a);

  public native CompletableFuture<Transaction> commit(String a, String b);

  public native CompletableFuture<Transaction> voidTransaction(Transaction a, String b);

  public native CompletableFuture<Transaction> voidTransaction(String a, String b);

  public native CompletableFuture<Transaction> voidTransaction(String a, String b, String c);

  public native CompletableFuture<Transaction> cancel(String a, String b);

  public native CompletableFuture<Optional<Transaction>> transaction(String a);

  public native CompletableFuture<String> addCompensation(Transaction a, String b, String c);

  public native AsyncSeriesCounters series(String a);

  public native CompletableFuture<String> peek(String a);
}
