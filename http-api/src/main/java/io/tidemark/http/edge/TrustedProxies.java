package io.tidemark.http.edge;

import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.AsciiString;
import io.tidemark.clock.Ticker;
import io.tidemark.node.config.Network;
import io.tidemark.node.config.ProxyList;
import io.tidemark.node.service.request.Credential;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the address of a client that may be behind proxies. Thread-safe; never waits.
 *
 * <ol>
 *   <li>Each proxy appends its peer to {@code X-Forwarded-For}, so the client is the rightmost hop
 *       that is not a trusted proxy. The client can write anything to the left of that.
 *   <li>If a proxy names no valid address, the result is {@link Credential#UNKNOWN_ADDRESS}. The
 *       proxy's own address would admit everyone who can reach the proxy.
 *   <li>The result is a loopback address only if all proxies are {@linkplain Credential#isLocal
 *       local}. A local client stands even if it is trusted, because operators call a starting node
 *       from there.
 *   <li>A proxy that is listed by name must also send {@code Tidemark-Proxied}. Until its name has
 *       been resolved, only that marker distinguishes it from a client.
 * </ol>
 */
public final class TrustedProxies {
  public static final TrustedProxies NONE = new TrustedProxies(List.of());

  private static final AsciiString HEADER = AsciiString.cached("X-Forwarded-For");
  private static final AsciiString MARKER = AsciiString.cached("Tidemark-Proxied");

  /** Stricter than the JDK, which also accepts {@code 10.1} and {@code 010.0.0.1}. */
  private static final String IPV4 = "(?:(?:0|[1-9][0-9]{0,2})\\.){3}(?:0|[1-9][0-9]{0,2})";

  private static final String IPV6 = "[0-9a-fA-F]{0,4}:[0-9a-fA-F:.]{1,44}";
  private static final Pattern HOP =
      Pattern.compile("(%s|\\[%s])(?::[0-9]{1,5})?|%s".formatted(IPV4, IPV6, IPV6));

  private final List<Network> networks;
  private final @Nullable ProxyHosts hosts;

  public TrustedProxies(List<Network> networks) {
    this(networks, null);
  }

  TrustedProxies(List<Network> networks, @Nullable ProxyHosts hosts) {
    this.networks = List.copyOf(networks);
    this.hosts = hosts;
  }

  /** Resolves the list's names, if it has any, in the background until {@link #stop}. */
  public static TrustedProxies start(ProxyList list, Ticker ticker) {
    return new TrustedProxies(
        list.networks(), list.hosts().isEmpty() ? null : ProxyHosts.start(list.hosts(), ticker));
  }

  public void stop() {
    if (hosts != null) {
      hosts.stop();
    }
  }

  /** Returns the client of a request that has these headers and came from {@code peer}. */
  public InetAddress client(SocketAddress peer, HttpHeaders headers) {
    InetAddress address = address(peer);
    if (!isProxied(peer, headers)) {
      return address;
    }
    boolean believed =
        trusts(address) || (hosts != null && hosts.contains(address) && headers.contains(MARKER));
    return believed ? behind(address, headers.getAll(HEADER)) : Credential.UNKNOWN_ADDRESS;
  }

  /** Returns the client of a connection whose protocol has no headers. */
  public InetAddress client(SocketAddress peer) {
    return client(peer, EmptyHttpHeaders.INSTANCE);
  }

  /** Returns a counter that increases when other addresses are trusted. */
  long generation() {
    return hosts == null ? 0 : hosts.generation();
  }

  /** Returns whether the peer is a trusted proxy, or could become one while it is connected. */
  boolean mayBeProxy(SocketAddress peer) {
    return hosts != null || trusts(address(peer));
  }

  /** Returns whether a request is from a trusted proxy, or claims so. A claim causes a lookup. */
  boolean isProxied(SocketAddress peer, HttpHeaders headers) {
    InetAddress address = address(peer);
    if (trusts(address) || (hosts != null && hosts.contains(address))) {
      return true;
    }
    if (hosts == null || !headers.contains(MARKER)) {
      return false;
    }
    hosts.reportUnknown(address);
    return true;
  }

  private boolean trusts(InetAddress address) {
    // Indexed, so that the path of every request allocates no iterator.
    for (int i = 0; i < networks.size(); i++) {
      if (networks.get(i).contains(address)) {
        return true;
      }
    }
    return false;
  }

  private InetAddress behind(InetAddress proxy, List<String> lines) {
    InetAddress last = proxy;
    boolean allLocal = Credential.isLocal(proxy);
    for (String line : lines.reversed()) {
      int end = line.length();
      while (end >= 0) {
        int comma = line.lastIndexOf(',', end - 1);
        InetAddress hop = parse(line.substring(comma + 1, end).strip());
        if (hop == null || (hop.isLoopbackAddress() && !last.isLoopbackAddress())) {
          return Credential.UNKNOWN_ADDRESS;
        }
        if (!trusts(hop)) {
          return hop.isLoopbackAddress() && !allLocal ? Credential.UNKNOWN_ADDRESS : hop;
        }
        allLocal &= Credential.isLocal(hop);
        last = hop;
        end = comma;
      }
    }
    return allLocal ? last : Credential.UNKNOWN_ADDRESS;
  }

  /** Drops a port. The JDK turns an IPv4-mapped address into IPv4, as it does for sockets. */
  private static @Nullable InetAddress parse(String text) {
    Matcher hop = HOP.matcher(text);
    if (!hop.matches()) {
      return null;
    }
    String host = hop.group(1);
    try {
      InetAddress address = InetAddress.ofLiteral(host == null ? text : host);
      return address.isAnyLocalAddress() ? null : address;
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  private static InetAddress address(SocketAddress peer) {
    return peer instanceof InetSocketAddress internet && internet.getAddress() != null
        ? internet.getAddress()
        : Credential.UNKNOWN_ADDRESS;
  }
}
