package io.tidemark.http.edge;

import static io.tidemark.node.service.request.Credential.UNKNOWN_ADDRESS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Isolated("Counts the messages of a logger that other tests also use")
final class ProxyHostsTest {
  private static final InetAddress PROXY = InetAddress.ofLiteral("10.0.0.1");
  private static final InetAddress OTHER = InetAddress.ofLiteral("10.0.0.2");
  private static final InetAddress CLIENT = InetAddress.ofLiteral("192.0.2.7");

  private List<InetAddress> addresses = List.of(PROXY);
  private long nanos;
  private final ProxyHosts hosts = new ProxyHosts(List.of("proxy"), _ -> addresses, () -> nanos);
  private final TrustedProxies proxies = new TrustedProxies(List.of(), hosts);
  private final HttpHeaders headers =
      new DefaultHttpHeaders().set("X-Forwarded-For", "192.0.2.7").set("Tidemark-Proxied", "true");

  private InetAddress client(InetAddress peer) {
    return proxies.client(new InetSocketAddress(peer, 1), headers);
  }

  @Test
  void onlyTheCurrentAddressOfANameIsTrusted() {
    assertEquals(UNKNOWN_ADDRESS, client(PROXY));
    hosts.refresh();
    assertEquals(CLIENT, client(PROXY));
    addresses = List.of(OTHER);
    hosts.refresh();
    assertEquals(UNKNOWN_ADDRESS, client(PROXY));
    assertEquals(CLIENT, client(OTHER));
    addresses = List.of();
    hosts.refresh();
    assertEquals(UNKNOWN_ADDRESS, client(OTHER));
  }

  @Test
  void anAddressExpiresWhileALookupHangs() {
    hosts.refresh();
    nanos += ProxyHosts.AGE_NANOS_MAX;
    assertEquals(UNKNOWN_ADDRESS, client(PROXY));
  }

  @Test
  void anUnknownProxyIsLoggedOncePerMinute() {
    Logger logger = (Logger) LoggerFactory.getLogger(ProxyHosts.class);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.setLevel(Level.WARN);
    logger.addAppender(log);
    try {
      hosts.refresh();
      assertEquals(CLIENT, client(PROXY));
      assertEquals(0, log.list.size());
      for (int minutes = 1; minutes <= 2; minutes++) {
        nanos += ProxyHosts.WARNING_INTERVAL_NANOS;
        assertEquals(UNKNOWN_ADDRESS, client(PROXY));
        assertEquals(UNKNOWN_ADDRESS, client(PROXY));
        assertEquals(minutes, log.list.size());
      }
      String message = log.list.getFirst().getFormattedMessage();
      assertTrue(message.contains("10.0.0.1 is not a known address of [proxy]"), message);
    } finally {
      logger.detachAppender(log);
      logger.setLevel(null);
    }
  }

  @Test
  void cachedDecisionsEndWhenTheAddressesChangeOrExpire() {
    hosts.refresh();
    long first = proxies.generation();
    hosts.refresh();
    assertEquals(first, proxies.generation());
    addresses = List.of(OTHER);
    hosts.refresh();
    long second = proxies.generation();
    assertTrue(second > first);
    nanos += ProxyHosts.AGE_NANOS_MAX;
    assertTrue(proxies.generation() > second);
  }

  @Test
  void aMissingNameIsLookedUpAgainOnlyWhenAProxyCalls() {
    addresses = List.of();
    hosts.refresh();
    addresses = List.of(PROXY);
    hosts.refresh();
    assertEquals(UNKNOWN_ADDRESS, client(PROXY));
    hosts.refresh();
    assertEquals(CLIENT, client(PROXY));
  }

  @Test
  void withoutTheMarkerAProxyNamesNobodyAndOthersKeepTheirAddresses() {
    hosts.refresh();
    headers.remove("Tidemark-Proxied");
    assertEquals(UNKNOWN_ADDRESS, client(PROXY));
    assertEquals(UNKNOWN_ADDRESS, proxies.client(new InetSocketAddress(PROXY, 1)));
    assertEquals(OTHER, client(OTHER));
  }
}
