package io.tidemark.client;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

public final class TidemarkClient implements AutoCloseable {
  private TidemarkClient() {}

  public static native TidemarkClient of(String... a);

  public static native TidemarkClient.Builder builder();

  public native TidemarkClient within(Duration a);

  public native AsyncTidemarkClient async();

  public native String generate(String a);

  public native List<String> generate(IdRequest a);

  public native List<String> generate(String a, int b);

  public native Generated generateWithState(IdRequest a);

  public native Documents documents(String a);

  public native String generateFor(String a, String b);

  public native Optional<String> find(String a, String b);

  public native DecodedId decode(String a);

  public native DecodedId decode(String a, String b);

  public native Transaction begin();

  public native Transaction reserve(TransactionRequest a);

  public native Transaction commit(Transaction a);

  public native Transaction commit(String a);

  public native Transaction commit(String a, String b);

  public native Transaction voidTransaction(Transaction a, String b);

  public native Transaction voidTransaction(String a, String b);

  public native Transaction voidTransaction(String a, String b, String c);

  public native Transaction cancel(String a, String b);

  public native Optional<Transaction> transaction(String a);

  public native PrefetchedIds ids(String a);

  public native PrefetchedIds ids(String a, PrefetchSettings b);

  public native OrderedIds orderedIds(String a);

  public native void close();

  public native <E extends Exception> Transaction inTransaction(
      TransactionRequest a, TransactionBody<E> b) throws E;

  public native Lease lease(String a, Duration b);

  public native String addCompensation(Transaction a, String b, String c);

  public native SeriesCounters series(String a);

  public native String peek(String a);

  public native ClientHealth health();

  public native List<String> avoidedUrls();

  public native void addListener(CallListener a);

  public static final class Builder {
    private Builder() {}

    public native TidemarkClient.Builder urls(String... a);

    public native TidemarkClient.Builder urls(Collection<String> a);

    public native TidemarkClient.Builder apiKey(String a);

    public native TidemarkClient.Builder credentials(CredentialProvider a);

    public native TidemarkClient.Builder sslContext(SSLContext a);

    public native TidemarkClient.Builder deadline(Duration a);

    public native TidemarkClient.Builder prefetch(String a, PrefetchSettings b);

    public native TidemarkClient build();
  }
}
