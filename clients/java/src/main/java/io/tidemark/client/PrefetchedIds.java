package io.tidemark.client;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Prefetches the IDs of a namespace, so that most calls are served from memory.
 *
 * <ul>
 *   <li>The IDs are unique but <b>not ordered</b>: processes and threads consume their IDs at
 *       different speeds. For increasing IDs, use {@link OrderedIds}.
 *   <li>IDs still in memory when the application exits are never used, which leaves gaps in a
 *       sequence.
 *   <li>If you snapshot a running process and restore it twice, both copies have the same IDs in
 *       memory. Close the client before taking such a snapshot.
 * </ul>
 */
public final class PrefetchedIds {
  private final PrefetchSettings settings;
  private final IdBuffer stock;
  private final IdPrefetcher supply;

  private PrefetchedIds(PrefetchSettings settings, IdBuffer stock, IdPrefetcher supply) {
    this.settings = settings;
    this.stock = stock;
    this.supply = supply;
  }

  static PrefetchedIds start(
      String namespace,
      PrefetchSettings settings,
      AsyncTidemarkClient client,
      Transport transport) {
    IdRequest request = IdRequest.of(namespace);
    // End a little early, so that a fetch reports its error before waiting callers time out.
    AsyncTidemarkClient fetcher = client.within(client.millisMax() - client.millisMax() / 10);
    return start(
        namespace,
        settings,
        count -> fetcher.generate(request.count(count)),
        client.millisMax(),
        transport);
  }

  static PrefetchedIds start(
      String namespace,
      PrefetchSettings settings,
      IdPrefetcher.Source source,
      long waitMillisMax,
      Transport transport) {
    IdPrefetcher supply =
        new IdPrefetcher(namespace, settings, source, waitMillisMax, transport, Clocks.SYSTEM);
    supply.refill();
    return new PrefetchedIds(settings, supply.stock(), supply);
  }

  PrefetchSettings settings() {
    return settings;
  }

  /** Returns a unique ID. If the buffer is empty, waits for one until the client's deadline. */
  public String next() {
    String id = stock.take();
    return id == null ? Waiting.await(supply.next()) : id;
  }

  /** Like {@link #next()}, but does not block. */
  public CompletableFuture<String> nextAsync() {
    @Nullable String id = stock.take();
    return id == null ? supply.next() : CompletableFuture.completedFuture(id);
  }

  void close() {
    supply.close();
  }
}
