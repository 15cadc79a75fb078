package io.tidemark.node.cluster.exchange;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.member.TestPorts;
import io.tidemark.node.cluster.tls.PeerTransport;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.PeerTls;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Filter;
import org.apache.ratis.thirdparty.io.grpc.EquivalentAddressGroup;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.NameResolverProvider;
import org.apache.ratis.thirdparty.io.grpc.NameResolverRegistry;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusOr;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A peer whose host name is unknown for a moment, and then leads to another address. */
@Timeout(60)
class MovingHostTest {

  private static final String HOST = "moving-host";
  private static final String LOOPBACK = "127.0.0.1";

  private final FakeDns dns = new FakeDns();
  private final ExchangeClient client =
      new ExchangeClient(
          new PeerTransport(PeerTls.OFF, InstantSource.system()), ExchangeTest.identity("n2"));

  @BeforeEach
  void registerDns() {
    NameResolverRegistry.getDefaultRegistry().register(dns);
  }

  @AfterEach
  void close() {
    client.close();
    NameResolverRegistry.getDefaultRegistry().deregister(dns);
  }

  @Test
  void aLateFailureAtTheFormerAddressDoesNotCutOffTheNewOne() throws Exception {
    try (ServerSocket former = listen();
        ExchangeServer moved = serve()) {
      former.setSoTimeout(30_000);
      dns.port = former.getLocalPort();
      CompletableFuture<Probe.Response> unanswered = probe();
      try (Socket _ = former.accept()) {
        dns.port = FakeDns.UNKNOWN;
        dns.resolver.join().refresh();
        await().until(unanswered::isCompletedExceptionally);

        dns.port = moved.port();
        await().ignoreExceptions().untilAsserted(this::assertReachable);
      }

      await().during(Duration.ofMillis(500)).untilAsserted(this::assertReachable);
    }
  }

  @Test
  void anUnknownNameIsLoggedOnceAMinuteHoweverOftenItIsDialled() {
    List<String> lines = new CopyOnWriteArrayList<>();
    AtomicLong nanos = new AtomicLong();
    Filter installed = assertInstanceOf(FailedLookups.class, FailedLookups.GRPC.getFilter());
    FailedLookups.GRPC.setFilter(new FailedLookups(lines::add, nanos::get));
    try {
      for (int seconds : List.of(0, 1, 59, 60, 61)) {
        nanos.set(Duration.ofSeconds(seconds).toNanos());
        assertThrows(CompletionException.class, probe()::join);
        client.disconnect(new HostPort(HOST, 7400));
      }
    } finally {
      FailedLookups.GRPC.setFilter(installed);
    }
    assertEquals(2, lines.stream().filter(line -> line.contains(HOST)).count(), lines.toString());
  }

  private void assertReachable() {
    assertEquals("n2", probe().join().node());
  }

  private CompletableFuture<Probe.Response> probe() {
    return client.call(
        new NodeName("n1"),
        new HostPort(HOST, 7400),
        PeerRpc.PROBE,
        new Probe.Request("n2"),
        30_000);
  }

  private static ServerSocket listen() throws Exception {
    return new ServerSocket(0, 1, InetAddress.getByName(LOOPBACK));
  }

  private static ExchangeServer serve() throws Exception {
    return ExchangeServer.start(
        new HostPort(LOOPBACK, TestPorts.next()),
        new ExchangeTest.EchoExchange(),
        new PeerTransport(PeerTls.OFF, InstantSource.system()),
        ExchangeTest.identity("n1"));
  }

  /**
   * Resolves {@link #HOST} to a loopback port. gRPC first reads {@code host:port} as a URI, so a
   * provider whose scheme is the host name affects no other channel.
   */
  private static final class FakeDns extends NameResolverProvider {

    static final int UNKNOWN = -1;

    final CompletableFuture<NameResolver> resolver = new CompletableFuture<>();
    volatile int port = UNKNOWN;

    @Override
    public NameResolver newNameResolver(URI target, NameResolver.Args args) {
      return new NameResolver() {
        private final CompletableFuture<Listener2> listener = new CompletableFuture<>();

        @Override
        public void start(Listener2 started) {
          listener.complete(started);
          resolver.complete(this);
          refresh();
        }

        @Override
        public void refresh() {
          args.getSynchronizationContext()
              .execute(() ->
                  listener
                      .join()
                      .onResult2(
                          ResolutionResult.newBuilder().setAddressesOrError(lookUp()).build()));
        }

        @Override
        public String getServiceAuthority() {
          return HOST;
        }

        @Override
        public void shutdown() {}
      };
    }

    private StatusOr<List<EquivalentAddressGroup>> lookUp() {
      int current = port;
      return current == UNKNOWN
          ? StatusOr.fromStatus(Status.UNAVAILABLE.withDescription("unknown host " + HOST))
          : StatusOr.fromValue(
              List.of(new EquivalentAddressGroup(new InetSocketAddress(LOOPBACK, current))));
    }

    @Override
    public String getDefaultScheme() {
      return HOST;
    }

    @Override
    protected boolean isAvailable() {
      return true;
    }

    @Override
    protected int priority() {
      return 0;
    }
  }
}
