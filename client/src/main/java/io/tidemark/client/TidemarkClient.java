package io.tidemark.client;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Gets IDs from a Tidemark cluster. One client serves all threads of a program.
 *
 * <p>It goes to a node that works and repeats what breaks, until the deadline; no ID ever comes
 * twice, and a document never gets two numbers. Whatever is refused is a {@link TidemarkException}.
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
  private final ConcurrentMap<String, PrefetchedIds> prefetched;

  private TidemarkClient(
      Transport transport,
      Nodes nodes,
      AsyncTidemarkClient async,
      ConcurrentMap<String, PrefetchedIds> prefetched) {
    this.transport = transport;
    this.nodes = nodes;
    this.async = async;
    this.prefetched = prefetched;
  }

  /** A client of a cluster that answers anybody, by the addresses of some of its nodes. */
  public static TidemarkClient of(String... urls) {
    return builder().urls(urls).build();
  }

  public static Builder builder() {
    return new Builder();
  }

  /** Says where the cluster is, and who asks. */
  public static final class Builder {
    private List<Node> nodes = List.of();
    private String apiKey = "";
    private @Nullable SSLContext tls;
    private Duration deadline = Duration.ofSeconds(10);

    private Builder() {}

    /** The addresses of nodes, such as {@code http://10.0.0.1:8080}. Best all of them. */
    public Builder urls(String... urls) {
      return urls(Arrays.asList(urls));
    }

    /** The addresses of nodes, such as {@code http://10.0.0.1:8080}. Best all of them. */
    public Builder urls(Collection<String> urls) {
      nodes = urls.stream().map(Node::at).toList();
      return this;
    }

    /**
     * The key to show, such as {@code tmk_...}, or a token.
     *
     * @throws IllegalArgumentException if it has a character that no key has, such as a line break
     */
    public Builder apiKey(String key) {
      String stripped = key.strip(); // Files end in a newline.
      // The JDK would refuse it later, with a message that quotes it.
      if (!stripped.chars().allMatch(c -> c >= ' ' && c <= '~')) {
        throw new IllegalArgumentException(
            "the API key has a line break or another character that no key has; give the key only");
      }
      apiKey = stripped;
      return this;
    }

    /** Whom to trust, if it isn't those whom the JDK trusts. */
    public Builder sslContext(SSLContext context) {
      tls = context;
      return this;
    }

    /** How long a call may take, with all that it repeats; 10 s if nothing is said. */
    public Builder deadline(Duration duration) {
      deadline = positive(duration);
      return this;
    }

    public TidemarkClient build() {
      if (nodes.isEmpty()) {
        throw new IllegalArgumentException("a client needs the address of a node: urls(...)");
      }
      Transport transport = new Transport(apiKey, tls);
      Nodes known = new Nodes(nodes, transport);
      return new TidemarkClient(
          transport,
          known,
          new AsyncTidemarkClient(transport, known, deadline.toMillis()),
          new ConcurrentHashMap<>());
    }
  }

  private static Duration positive(Duration duration) {
    if (duration.toMillis() <= 0) {
      throw new IllegalArgumentException("a deadline must be a millisecond at least");
    }
    return duration;
  }

  /** The same client with another deadline for each call. */
  public TidemarkClient within(Duration deadline) {
    return new TidemarkClient(
        transport, nodes, async.within(positive(deadline).toMillis()), prefetched);
  }

  /** The same calls without waiting. */
  public AsyncTidemarkClient async() {
    return async;
  }

  /** One ID by the rule of a namespace. */
  public String generate(String namespace) {
    return Waiting.await(async.generate(namespace));
  }

  /** So many IDs, up to 10,000, by the rule of a namespace. */
  public List<String> generate(String namespace, int count) {
    return Waiting.await(async.generate(namespace, count));
  }

  /** The IDs that a request describes, at least one. */
  public List<String> generate(IdRequest request) {
    return Waiting.await(async.generate(request));
  }

  /**
   * The number of a document. The same document gets the same number for ever, whoever asks, and
   * whatever broke in between.
   */
  public String generateFor(String namespace, String ref) {
    return generate(IdRequest.of(namespace).ref(ref)).get(0);
  }

  /** The number that a document has; empty if it has none. */
  public Optional<String> find(String namespace, String ref) {
    return Waiting.await(async.find(namespace, ref));
  }

  /** What an ID tells. */
  public DecodedId decode(String id) {
    return Waiting.await(async.decode(id));
  }

  /** What an ID of a namespace tells. */
  public DecodedId decode(String id, String namespace) {
    return Waiting.await(async.decode(id, namespace));
  }

  /** Opens a transaction, or finds the one that the same request opened. */
  public Transaction reserve(TransactionRequest request) {
    return Waiting.await(async.reserve(request));
  }

  /**
   * Gives a transaction its numbers, unless it has expired and been opened again since {@link
   * #reserve} returned it. In that case the code is {@code transaction_ended}.
   */
  public Transaction commit(Transaction opened) {
    return commit(opened.id(), opened.attempt());
  }

  /** The same for a stored {@link Transaction#attempt()}; an empty one matches any attempt. */
  public Transaction commit(String id, String attempt) {
    return Waiting.await(async.commit(id, attempt));
  }

  /** Gives a transaction its numbers, whichever attempt is current. */
  public Transaction commit(String id) {
    return Waiting.await(async.commit(id));
  }

  /**
   * Ends a transaction without a document, unless it has expired and been opened again since {@link
   * #reserve} returned it. In that case the code is {@code transaction_ended}.
   */
  public Transaction voidTransaction(Transaction opened, String reason) {
    return voidTransaction(opened.id(), opened.attempt(), reason);
  }

  /** The same for a stored {@link Transaction#attempt()}; an empty one matches any attempt. */
  public Transaction voidTransaction(String id, String attempt, String reason) {
    return Waiting.await(async.voidTransaction(id, attempt, reason));
  }

  /** Ends a transaction without a document, whichever attempt is current. */
  public Transaction voidTransaction(String id, String reason) {
    return Waiting.await(async.voidTransaction(id, reason));
  }

  /** Marks the numbers of a committed transaction as those of a document that is void now. */
  public Transaction cancel(String id, String reason) {
    return Waiting.await(async.cancel(id, reason));
  }

  /** How a transaction stands; empty if nobody knows it. */
  public Optional<Transaction> transaction(String id) {
    return Waiting.await(async.transaction(id));
  }

  /**
   * IDs out of memory, fetched before they are asked for. They are in no order, and those left when
   * the program ends are never used.
   */
  public PrefetchedIds ids(String namespace) {
    return prefetched.computeIfAbsent(
        namespace, name -> prefetch(name, PrefetchSettings.defaults()));
  }

  /**
   * As {@link #ids(String)}, but not as usual. All who ask for a namespace share its IDs, so they
   * must ask for the same settings.
   */
  public PrefetchedIds ids(String namespace, PrefetchSettings settings) {
    PrefetchedIds ids = prefetched.computeIfAbsent(namespace, name -> prefetch(name, settings));
    if (!ids.settings().equals(settings)) {
      throw new IllegalStateException(
          "the IDs of %s are fetched with other settings already: %s"
              .formatted(namespace, ids.settings()));
    }
    return ids;
  }

  private PrefetchedIds prefetch(String namespace, PrefetchSettings settings) {
    return PrefetchedIds.start(namespace, settings, async, transport);
  }

  /**
   * IDs that rise over the whole cluster, each asked for when it is needed. Only for sequences of
   * mode {@code monotonic}.
   */
  public OrderedIds orderedIds(String namespace) {
    return new OrderedIds(namespace, this);
  }

  /** Ends all calls. IDs that were fetched ahead are never used. */
  @Override
  public void close() {
    nodes.close();
    prefetched.values().forEach(PrefetchedIds::close);
  }
}
