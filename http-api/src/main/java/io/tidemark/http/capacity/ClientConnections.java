package io.tidemark.http.capacity;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.tidemark.node.service.request.Shares;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the connections of one port, and the memory that they hold, within {@link ClientLimits}.
 * Thread-safe. A request that is read and answered at once takes no lock here.
 *
 * <ol>
 *   <li>A new connection is never refused, since it may be a health check. Near the limit, the
 *       holder with the most idle connections loses those that have been idle the longest.
 *   <li>Up to half of the memory, clients may read and send as slowly as they like.
 *   <li>Above half, each connection gets one large batch at a time, and holders of at least an
 *       average share lose their stalled connections and streams.
 *   <li>Batches stop at three quarters, so they alone never cause what follows.
 *   <li>Above the limit, the holder with the most memory loses connections at once.
 * </ol>
 */
public final class ClientConnections {
  private static final Logger LOG = LoggerFactory.getLogger(ClientConnections.class);
  private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** One search through all connections frees this fraction of them. */
  private static final int EVICTED_ONE_IN = 64;

  private enum Reason {
    CONNECTION_LIMIT,
    STALLED,
    STALLED_STREAM,
    MEMORY_LIMIT
  }

  /** The memory of one connection, as it last reported. */
  private record Charge(Holder holder, long bytes, long unsentBytes) {
    static final Charge NONE = new Charge(Holder.UNIDENTIFIED, 0, 0);
  }

  /** A connection's state, which must not change during a sort. */
  private record Candidate(
      ClientConnection connection, boolean busy, long lastUse, int stalledPolls, long bytes) {}

  private final ClientLimits limits;
  private final String protocol;
  private final MeterRegistry registry;
  private final Map<Reason, Counter> disconnects = new EnumMap<>(Reason.class);
  private final Map<ClientConnection, Charge> open = new HashMap<>();
  private final Map<Holder, Long> bytesByHolder = new HashMap<>();
  private final AtomicLong accepted = new AtomicLong();
  private final AtomicLong bytes = new AtomicLong();
  private final AtomicLong unsentBytes = new AtomicLong();
  private final Shares handOffKibibytes;
  private long nextLogNanos;

  /** Creates the instance for one port, and registers its metrics. */
  public ClientConnections(ClientLimits limits, MeterRegistry registry, String protocol) {
    this.limits = limits;
    this.protocol = protocol;
    this.handOffKibibytes = new Shares(Math.toIntExact(limits.bufferedBytesMax() / 2 / 1_024));
    this.registry = registry;
    this.nextLogNanos = registry.config().clock().monotonicTime();
    for (Reason reason : Reason.values()) {
      disconnects.put(
          reason,
          Counter.builder("tidemark.client.disconnects")
              .description("Connections and streams that were closed to protect other clients")
              .tags("protocol", protocol, "reason", label(reason))
              .register(registry));
    }
    Gauge.builder("tidemark.client.unsent.bytes", unsentBytes::get)
        .description("The memory of responses that clients have not read yet")
        .tag("protocol", protocol)
        .register(registry);
    Gauge.builder("tidemark.client.buffered.bytes", bytes::get)
        .description("The memory of unsent responses and incomplete requests")
        .tag("protocol", protocol)
        .register(registry);
    Gauge.builder("tidemark.client.buffered.bytes.max", limits::bufferedBytesMax)
        .description("The limit of buffered bytes")
        .tag("protocol", protocol)
        .register(registry);
  }

  /** Returns the handler for the port's listening channel. */
  public ChannelHandler acceptLimit() {
    return new AcceptLimit(limits.connectionsMax());
  }

  /** Starts to track a new connection. Call it on the channel's event loop. */
  public ClientConnection add(Channel channel) {
    ClientConnection connection = new ClientConnection(this, channel, accepted.incrementAndGet());
    channel.pipeline().addFirst(connection);
    admit(connection);
    var _ = channel.closeFuture().addListener(_ -> remove(connection));
    return connection;
  }

  /** Returns the number of open connections. */
  public synchronized int count() {
    return open.size();
  }

  /** Returns a logical time, which advances with every new connection. */
  long now() {
    return accepted.get();
  }

  /** Returns the budget of responses that are on their way to an event loop. */
  Shares handOffKibibytes() {
    return handOffKibibytes;
  }

  boolean isShortOfMemory() {
    return bytes.get() > limits.bufferedBytesMax() / 2;
  }

  synchronized boolean hasRoomForBatch(Holder holder) {
    long eighth = limits.bufferedBytesMax() / 8;
    return bytes.get() < 6 * eighth && bytesByHolder.getOrDefault(holder, 0L) < 5 * eighth;
  }

  /** Records the memory that a connection holds now. */
  synchronized void report(ClientConnection connection, long held, long unsent) {
    Charge charge = new Charge(connection.holder(), held, unsent);
    Charge before = open.replace(connection, charge);
    if (before != null) {
      addCharge(before, -1);
      addCharge(charge, 1);
      if (bytes.get() > limits.bufferedBytesMax()) {
        freeMemory();
      }
    }
  }

  /** Closes a stalled connection, unless others are to blame for the shortage. */
  synchronized void stalled(ClientConnection connection) {
    if (isToBlame(connection)) {
      evict(connection, Reason.STALLED);
    }
  }

  /** Returns whether a stalled stream of a connection must be reset, and counts it if so. */
  synchronized boolean tryResetStream(ClientConnection connection) {
    boolean reset = isShortOfMemory() && isToBlame(connection);
    if (reset) {
      countAndLog(connection, Reason.STALLED_STREAM);
    }
    return reset;
  }

  private boolean isToBlame(ClientConnection connection) {
    Charge charge = open.get(connection);
    return charge != null
        && bytesByHolder.getOrDefault(charge.holder(), 0L) * bytesByHolder.size() >= bytes.get();
  }

  private synchronized void admit(ClientConnection connection) {
    int batch = Math.ceilDiv(limits.connectionsMax(), EVICTED_ONE_IN);
    if (open.size() >= Math.max(1, limits.connectionsMax() - batch)) {
      List<ClientConnection> idle =
          ofLargestHolder(open.keySet().stream().filter(each -> !each.isBusy()));
      // A few idle connections may be new ones, such as health checks, whose request is on its way.
      List<Candidate> candidates =
          (idle.size() > 2 * batch ? idle : ofLargestHolder(open.keySet().stream()))
              .stream()
                  .map(this::candidate)
                  .sorted(
                      Comparator.comparing(Candidate::busy).thenComparingLong(Candidate::lastUse))
                  .toList();
      // Requests are cut off only if none of these connections is idle.
      candidates.stream()
          .limit(batch)
          .filter(each -> each.busy() == candidates.getFirst().busy())
          .forEach(each -> evict(each.connection(), Reason.CONNECTION_LIMIT));
    }
    open.put(connection, Charge.NONE);
  }

  private static List<ClientConnection> ofLargestHolder(Stream<ClientConnection> connections) {
    return connections.collect(Collectors.groupingBy(ClientConnection::holder)).values().stream()
        .max(Comparator.comparingInt(List::size))
        .orElse(List.of());
  }

  private void freeMemory() {
    Holder largest =
        Collections.max(bytesByHolder.entrySet(), Map.Entry.comparingByValue()).getKey();
    List<Candidate> candidates =
        open.entrySet().stream()
            .filter(each -> each.getValue().bytes() > 0 && each.getValue().holder().equals(largest))
            .map(each -> candidate(each.getKey()))
            .sorted(
                Comparator.comparingInt(Candidate::stalledPolls)
                    .thenComparingLong(Candidate::bytes))
            .toList();
    for (Candidate each : candidates.reversed()) {
      if (bytes.get() > limits.bufferedBytesMax() / 8 * 7) {
        evict(each.connection(), Reason.MEMORY_LIMIT);
      }
    }
  }

  private Candidate candidate(ClientConnection connection) {
    return new Candidate(
        connection,
        connection.isBusy(),
        connection.lastUse(),
        connection.stalledPolls(),
        open.getOrDefault(connection, Charge.NONE).bytes());
  }

  private void evict(ClientConnection connection, Reason reason) {
    remove(connection);
    countAndLog(connection, reason);
    connection.disconnect();
  }

  private void countAndLog(ClientConnection connection, Reason reason) {
    Objects.requireNonNull(disconnects.get(reason)).increment();
    long now = registry.config().clock().monotonicTime();
    if (now - nextLogNanos >= 0) {
      nextLogNanos = now + LOG_INTERVAL_NANOS;
      LOG.warn(
          "closing {} {} to protect other clients ({}), such as {}",
          protocol,
          reason == Reason.STALLED_STREAM ? "streams" : "connections",
          label(reason),
          connection);
    }
  }

  private synchronized void remove(ClientConnection connection) {
    Charge charge = open.remove(connection);
    if (charge != null) {
      addCharge(charge, -1);
    }
  }

  private void addCharge(Charge charge, int sign) {
    if (charge.bytes() > 0) {
      bytes.addAndGet(sign * charge.bytes());
      unsentBytes.addAndGet(sign * charge.unsentBytes());
      bytesByHolder.merge(
          charge.holder(), sign * charge.bytes(), (a, b) -> a + b == 0 ? null : a + b);
    }
  }

  private static String label(Reason reason) {
    return reason.name().toLowerCase(Locale.ROOT);
  }
}
