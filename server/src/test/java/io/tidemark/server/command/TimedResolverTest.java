package io.tidemark.server.command;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolver.LookupPolicy;
import java.net.spi.InetAddressResolverProvider;
import java.time.Duration;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class TimedResolverTest {

  private static final LookupPolicy POLICY = LookupPolicy.of(LookupPolicy.IPV4);

  /** Knows every name, but the first lookup of n1 waits and then fails. */
  private static final class NameServer implements InetAddressResolver {
    final CompletableFuture<Void> responds = new CompletableFuture<>();
    final AtomicInteger lookups = new AtomicInteger();

    @Override
    public Stream<InetAddress> lookupByName(String host, LookupPolicy policy)
        throws UnknownHostException {
      if (host.equals("n1") && lookups.incrementAndGet() == 1) {
        responds.join();
        throw new UnknownHostException("n1 is unknown");
      }
      return Stream.of(InetAddress.getLoopbackAddress());
    }

    @Override
    public String lookupByAddress(byte[] address) {
      return "n1";
    }
  }

  private final NameServer server = new NameServer();

  @Test
  void aHungLookupHoldsOneThreadAndDelaysNoOtherName() {
    TimedResolver resolver = new TimedResolver(server, Duration.ofMillis(200));
    for (int call = 0; call < 1_000; call++) {
      assertThrows(UnknownHostException.class, () -> resolver.lookupByName("n1", POLICY));
    }
    await().until(() -> server.lookups.get() == 1);
    awaitResolved(resolver, "n2");

    server.responds.complete(null);
    awaitResolved(resolver, "n1");
  }

  @Test
  void aNameThatWasUnknownIsLookedUpAgain() {
    TimedResolver resolver = new TimedResolver(server, Duration.ofMinutes(1));
    server.responds.complete(null);
    assertEquals(
        "n1 is unknown",
        assertThrows(UnknownHostException.class, () -> resolver.lookupByName("n1", POLICY))
            .getMessage());
    awaitResolved(resolver, "n1");
  }

  @Test
  void theProcessUsesIt() {
    assertInstanceOf(
        TimedResolver.Provider.class,
        ServiceLoader.load(InetAddressResolverProvider.class).findFirst().orElseThrow());
  }

  private static void awaitResolved(TimedResolver resolver, String host) {
    await().ignoreExceptions().until(() -> resolver.lookupByName(host, POLICY).count() == 1);
  }
}
