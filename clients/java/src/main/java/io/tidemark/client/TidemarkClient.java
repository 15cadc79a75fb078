package io.tidemark.client;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A client of a Tidemark cluster. It is thread-safe, so an application needs only one.
 *
 * <p>It fails over between nodes and retries failed requests until the deadline. Retries never
 * produce a duplicate ID, or a second number for a document. Failures are thrown as {@link
 * TidemarkException}.
 *
 * <pre>{@code
 * try (TidemarkClient client = TidemarkClient.of("http://10.0.0.1:8080", "http://10.0.0.2:8080")) {
 *   String id = client.generate("orders");
 * }
 * }</pre>
 */
public final class TidemarkClient implements AutoCloseable {
  private final Transport transport;
  private final Nodes nodes;
  private final AsyncTidemarkClient async;
  private final Map<String, PrefetchSettings> prefetchSettings;
  private final ConcurrentMap<String, PrefetchedIds> prefetched;

  private TidemarkClient(
      Transport transport,
      Nodes nodes,
      AsyncTidemarkClient async,
      Map<String, PrefetchSettings> prefetchSettings,
      ConcurrentMap<String, PrefetchedIds> prefetched) {
    this.transport = transport;
    this.nodes = nodes;
    this.async = async;
    this.prefetchSettings = prefetchSettings;
    this.prefetched = prefetched;
  }

  /** Creates a client without credentials, from the addresses of some of the cluster's nodes. */
  public static TidemarkClient of(String... urls) {
    return builder().urls(urls).build();
  }

  public static Builder builder() {
    return new Builder();
  }

  /** Configures the addresses, credentials and deadline of a client. */
  public static final class Builder {
    private final Map<String, PrefetchSettings> prefetchSettings = new HashMap<>();
    private List<Node> nodes = List.of();
    private Credentials credentials = Credentials.NONE;
    private @Nullable SSLContext tls;
    private Duration deadline = Duration.ofSeconds(10);

    private Builder() {}

    /** Sets the node addresses, such as {@code http://10.0.0.1:8080}. Preferably list all nodes. */
    public Builder urls(String... urls) {
      return urls(Arrays.asList(urls));
    }

    /** Sets the node addresses, such as {@code http://10.0.0.1:8080}. Preferably list all nodes. */
    public Builder urls(Collection<String> urls) {
      nodes = urls.stream().map(Node::at).toList();
      return this;
    }

    /**
     * Sets the API key, such as {@code tmk_...}, or a token.
     *
     * @throws IllegalArgumentException if it contains an invalid character, such as a line break
     */
    public Builder apiKey(String key) {
      credentials = new Credentials.Fixed(key);
      return this;
    }

    /** Sets a source of changing credentials, such as tokens. It replaces {@link #apiKey}. */
    public Builder credentials(CredentialProvider provider) {
      credentials = new Credentials.Provided(Objects.requireNonNull(provider));
      return this;
    }

    /** Sets the TLS context, for example to trust other CAs than the JDK's defaults. */
    public Builder sslContext(SSLContext context) {
      tls = context;
      return this;
    }

    /** Sets how long a call may take, including retries. The default is 10 s. */
    public Builder deadline(Duration duration) {
      deadline = positive(duration);
      return this;
    }

    /** Sets how {@link TidemarkClient#ids(String)} prefetches a namespace. This fetches nothing. */
    public Builder prefetch(String namespace, PrefetchSettings settings) {
      prefetchSettings.put(Arguments.notEmpty("namespace", namespace), settings);
      return this;
    }

    public TidemarkClient build() {
      if (nodes.isEmpty()) {
        throw new IllegalArgumentException("a client needs the address of a node: urls(...)");
      }
      return build(Transport.http(credentials, tls));
    }

    TidemarkClient build(Transport transport) {
      Nodes known = new Nodes(nodes, transport);
      return new TidemarkClient(
          transport,
          known,
          new AsyncTidemarkClient(transport, known, deadline.toMillis()),
          Map.copyOf(prefetchSettings),
          new ConcurrentHashMap<>());
    }
  }

  private static Duration positive(Duration duration) {
    if (duration.toMillis() <= 0) {
      throw new IllegalArgumentException("the deadline must be at least 1 ms");
    }
    return duration;
  }

  /** Returns a view of this client with a different deadline per call. */
  public TidemarkClient within(Duration deadline) {
    return new TidemarkClient(
        transport,
        nodes,
        async.within(positive(deadline).toMillis()),
        prefetchSettings,
        prefetched);
  }

  /** Returns the asynchronous API. */
  public AsyncTidemarkClient async() {
    return async;
  }

  /** Generates one ID from a namespace. */
  public String generate(String namespace) {
    return Waiting.await(async.generate(namespace));
  }

  /** Generates {@code count} IDs, up to 10,000, from a namespace. */
  public List<String> generate(String namespace, int count) {
    return Waiting.await(async.generate(namespace, count));
  }

  /** Generates the requested IDs; the result has at least one. */
  public List<String> generate(IdRequest request) {
    return Waiting.await(async.generate(request));
  }

  /** Like {@link #generate(IdRequest)}, and reports whether the ref's document is cancelled. */
  public Generated generateWithState(IdRequest request) {
    return Waiting.await(async.generateWithState(request));
  }

  /** Returns the counters of a namespace with unprinted series. */
  public SeriesCounters series(String namespace) {
    return new SeriesCounters(async.series(namespace));
  }

  /**
   * Reads the number that a counter would issue next, without taking it. Fails with {@code
   * wrong_kind} unless the namespace is a {@code monotonic} sequence without a template, a step or
   * series, or has the kind {@code timestamp}.
   */
  public String peek(String namespace) {
    return Waiting.await(async.peek(namespace));
  }

  /** Returns the register of a namespace's documents. */
  public Documents documents(String namespace) {
    return new Documents(async.documents(namespace));
  }

  /**
   * Returns the number of a document, assigning one if necessary. The same ref always gets the same
   * number, from any client and after any failure.
   */
  public String generateFor(String namespace, String ref) {
    return generate(IdRequest.of(namespace).ref(ref)).getFirst();
  }

  /** Looks up the number bound to a document's ref; empty if there is none. */
  public Optional<String> find(String namespace, String ref) {
    return Waiting.await(async.find(namespace, ref));
  }

  /** Decodes an ID. */
  public DecodedId decode(String id) {
    return Waiting.await(async.decode(id));
  }

  /** Decodes an ID of the given namespace. */
  public DecodedId decode(String id, String namespace) {
    return Waiting.await(async.decode(id, namespace));
  }

  /**
   * Opens a transaction that reserves nothing and has a new UUIDv7 as its id. If a response is
   * lost, the client opens another transaction, and the first expires.
   */
  public Transaction begin() {
    return Waiting.await(async.begin());
  }

  /**
   * Opens a transaction, runs the body, and commits. If the body throws, this voids the transaction
   * and rethrows. A failed commit is never followed by a void, so you can repeat the call.
   *
   * <p>The transaction stays open for a retry if the thread is interrupted, if the body's exception
   * or one of its causes is an interruption, a cancellation or a {@link TidemarkException}, or if
   * the same attempt was opened more than once, as by another worker.
   *
   * <p>The body runs only if the transaction is open. One that is already committed is returned,
   * and any other fails with {@code transaction_ended}.
   *
   * @return the committed transaction, with its numbers
   */
  public <E extends Exception> Transaction inTransaction(
      TransactionRequest request, TransactionBody<E> body) throws E {
    return TransactionBlock.run(this, request, body);
  }

  /**
   * Registers a webhook that undoes a step if the transaction is voided or expires. Call this
   * before you perform the step.
   *
   * @param body sent verbatim; usually JSON
   * @return the compensation's ID, which the webhook carries as {@code webhook-id}
   */
  public String addCompensation(Transaction opened, String url, String body) {
    return Waiting.await(async.addCompensation(opened, url, body));
  }

  /** Opens a transaction, or returns the one that the same request already opened. */
  public Transaction reserve(TransactionRequest request) {
    return Waiting.await(async.reserve(request));
  }

  /**
   * Commits a transaction and assigns its numbers. Fails with {@code transaction_ended} if it has
   * expired and been reopened since {@link #reserve} returned it.
   */
  public Transaction commit(Transaction opened) {
    return commit(opened.id(), opened.attempt());
  }

  /** Commits a stored {@link Transaction#attempt()}; an empty one means the first attempt. */
  public Transaction commit(String id, String attempt) {
    return Waiting.await(async.commit(id, attempt));
  }

  /**
   * Commits a transaction and assigns its numbers. Fails with {@code transaction_ended} if it has
   * ever been reopened, so prefer {@link #commit(Transaction)}.
   */
  public Transaction commit(String id) {
    return Waiting.await(async.commit(id));
  }

  /**
   * Voids a transaction, so that it produces no document. Fails with {@code transaction_ended} if
   * it has expired and been reopened since {@link #reserve} returned it.
   */
  public Transaction voidTransaction(Transaction opened, String reason) {
    return voidTransaction(opened.id(), opened.attempt(), reason);
  }

  /** Voids a stored {@link Transaction#attempt()}; an empty one means the first attempt. */
  public Transaction voidTransaction(String id, String attempt, String reason) {
    return Waiting.await(async.voidTransaction(id, attempt, reason));
  }

  /** Voids a transaction. Fails with {@code transaction_ended} if it has ever been reopened. */
  public Transaction voidTransaction(String id, String reason) {
    return Waiting.await(async.voidTransaction(id, reason));
  }

  /** Cancels a committed transaction, marking its numbers as belonging to a void document. */
  public Transaction cancel(String id, String reason) {
    return Waiting.await(async.cancel(id, reason));
  }

  /** Returns the status of a transaction; empty if it is not found. */
  public Optional<Transaction> transaction(String id) {
    return Waiting.await(async.transaction(id));
  }

  /**
   * Returns a source of prefetched IDs, served from memory. They are not ordered, and those left
   * when the application exits are never used.
   */
  public PrefetchedIds ids(String namespace) {
    return prefetched.computeIfAbsent(
        namespace, name -> prefetch(name, PrefetchSettings.defaults()));
  }

  /**
   * Like {@link #ids(String)}, with custom settings. All callers share one buffer per namespace, so
   * they must pass the same settings, and those of {@link Builder#prefetch} if it has any.
   */
  public PrefetchedIds ids(String namespace, PrefetchSettings settings) {
    PrefetchedIds ids = prefetched.computeIfAbsent(namespace, name -> prefetch(name, settings));
    if (!ids.settings().hasSameBounds(settings)) {
      throw new IllegalStateException(
          "the IDs of %s are fetched with other settings already: %s"
              .formatted(namespace, ids.settings()));
    }
    return ids;
  }

  private PrefetchedIds prefetch(String namespace, PrefetchSettings unlessConfigured) {
    PrefetchSettings settings = prefetchSettings.getOrDefault(namespace, unlessConfigured);
    return PrefetchedIds.start(namespace, settings, async, transport);
  }

  /**
   * Returns a source of IDs that increase across the whole cluster, each fetched on demand. Only
   * for sequences in mode {@code monotonic}, and for the kind {@code timestamp}.
   */
  public OrderedIds orderedIds(String namespace) {
    return new OrderedIds(namespace, this);
  }

  /**
   * Acquires a lease and keeps renewing it. Fails with {@code lease_held} if it has another holder.
   *
   * @param timeToLive in whole seconds, from one second to a day
   */
  public Lease lease(String name, Duration timeToLive) {
    return Lease.acquire(async, transport, Clocks.SYSTEM, name, timeToLive);
  }

  /**
   * Checks that a node is ready and accepts the client's credentials. This issues no ID, and takes
   * at most four seconds.
   */
  public ClientHealth health() {
    return ClientHealth.check(transport, nodes);
  }

  /** Returns the addresses that the client avoids, because they failed and aren't ready again. */
  public List<String> avoidedUrls() {
    return nodes.all().stream().filter(Node::isDown).map(Node::toString).toList();
  }

  /** Reports every later call of this client and its views, including those that prefetch. */
  public void addListener(CallListener listener) {
    transport.listeners().add(Objects.requireNonNull(listener));
  }

  /** Stops retries, rejects new calls and discards prefetched IDs. */
  @Override
  public void close() {
    nodes.close();
    prefetched.values().forEach(PrefetchedIds::close);
  }
}
