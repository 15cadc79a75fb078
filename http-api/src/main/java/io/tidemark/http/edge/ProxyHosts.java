package io.tidemark.http.edge;

import io.tidemark.clock.Ticker;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The addresses of the trusted proxies that are listed by name. Thread-safe; readers never wait.
 *
 * <ol>
 *   <li>Addresses are dropped if a lookup fails or hangs, because another host may have them now.
 *   <li>While no name resolves, lookups run only on request. Most Compose clusters never start
 *       their load balancer, and Docker passes unknown names on to the machine's name server.
 * </ol>
 */
final class ProxyHosts {
  private static final Logger LOG = LoggerFactory.getLogger(ProxyHosts.class);
  static final long WARNING_INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  static final long AGE_NANOS_MAX = Duration.ofSeconds(10).toNanos();

  private record Found(Set<InetAddress> addresses, long atNanos, long generation) {}

  private final List<String> names;
  private final Function<String, List<InetAddress>> resolver;
  private final Ticker ticker;
  private final AtomicBoolean requested = new AtomicBoolean(true);
  private final AtomicLong nextWarningNanos;
  private volatile Found found = new Found(Set.of(), 0, 0);
  private volatile boolean stopped;

  ProxyHosts(List<String> names, Function<String, List<InetAddress>> resolver, Ticker ticker) {
    this.names = List.copyOf(names);
    this.resolver = resolver;
    this.ticker = ticker;
    this.nextWarningNanos = new AtomicLong(ticker.nanos());
  }

  static ProxyHosts start(List<String> names, Ticker ticker) {
    ProxyHosts hosts = new ProxyHosts(names, ProxyHosts::resolve, ticker);
    Thread.ofPlatform().name("tidemark-proxy-names").daemon().start(hosts::refreshUntilStopped);
    return hosts;
  }

  void stop() {
    stopped = true;
  }

  boolean contains(InetAddress address) {
    Found last = found;
    return last.addresses().contains(address) && !hasExpired(last);
  }

  /** Returns a counter that increases when the addresses change or expire. */
  long generation() {
    Found last = found;
    return last.generation() + (hasExpired(last) ? 1 : 0);
  }

  /** Requests a lookup, because a proxy has called from an address that no name is known for. */
  void reportUnknown(InetAddress proxy) {
    requested.set(true);
    long now = ticker.nanos();
    long due = nextWarningNanos.get();
    if (now - due >= 0 && nextWarningNanos.compareAndSet(due, now + WARNING_INTERVAL_NANOS)) {
      LOG.warn(
          "the proxy at {} is not a known address of {}, so keys with networks are refused through"
              + " it; if this repeats, check trusted_proxies and the name server",
          proxy.getHostAddress(),
          names);
    }
  }

  /** Waits for the name server. */
  void refresh() {
    if (requested.getAndSet(false) || !found.addresses().isEmpty()) {
      long began = ticker.nanos();
      Set<InetAddress> addresses =
          names.stream().map(resolver).flatMap(List::stream).collect(Collectors.toSet());
      // Skips the generation that stands for the expiry of the previous result.
      boolean same = addresses.equals(found.addresses()) && !hasExpired(found);
      found = new Found(addresses, began, found.generation() + (same ? 0 : 2));
    }
  }

  private boolean hasExpired(Found result) {
    return !result.addresses().isEmpty() && ticker.nanos() - result.atNanos() >= AGE_NANOS_MAX;
  }

  private void refreshUntilStopped() {
    try {
      while (!stopped) {
        refresh();
        Thread.sleep(INTERVAL);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static List<InetAddress> resolve(String name) {
    try {
      return List.of(InetAddress.getAllByName(name));
    } catch (UnknownHostException e) {
      return List.of();
    }
  }
}
