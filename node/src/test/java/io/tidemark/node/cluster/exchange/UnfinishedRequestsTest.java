package io.tidemark.node.cluster.exchange;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.buffer.PeerBuffers;
import io.tidemark.node.cluster.tls.PeerTransport;
import io.tidemark.node.cluster.tls.TestingAuthority;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.PeerTls;
import io.tidemark.node.config.PeerTlsMode;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor.MethodType;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Connections that stall in their handshake, or in the middle of a large request. */
@Timeout(120)
final class UnfinishedRequestsTest {
  private static final NodeName N1 = new NodeName("n1");
  private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
  private static final long DEADLINE_MILLIS = 120_000;
  private static final int DIRECT_BYTES_MAX = 32 << 20;
  private static final int STALL_BYTES = 1 << 20;

  /** These hold half of the direct memory, and may keep at most a quarter. */
  private static final int STALLED = DIRECT_BYTES_MAX / 2 / STALL_BYTES;

  private static final int SILENT = 256;

  /** If they counted, these would exceed even the members' share. */
  private static final int OPEN_CALLS = 7_000;

  private static final ReadIndex.Request READ = new ReadIndex.Request("c", 1);

  private final byte[] entry = new byte[2 * STALL_BYTES];
  private final List<AutoCloseable> open = new ArrayList<>();

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable one : open.reversed()) {
      one.close();
    }
  }

  @Test
  void inPlaintextTheyAreClosedButAMemberIsNot() throws IOException {
    assertOnlyOthersAreClosed(PeerTls.OFF, PeerTls.OFF, PeerTls.OFF);
  }

  @Test
  void withTlsTheyAreClosedButAMemberIsNot(@TempDir Path directory) throws IOException {
    TestingAuthority authority = new TestingAuthority(directory.resolve("certs"));
    assertOnlyOthersAreClosed(
        authority.issued(PeerTlsMode.REQUIRED, N1),
        authority.issued(PeerTlsMode.REQUIRED, new NodeName("n2")),
        authority.issuedForIssuers());
  }

  /** On Linux, gRPC has the kernel close a connection whose peer reads nothing for too long. */
  @Test
  void aPeerThatIsBusyForSecondsKeepsItsConnection() throws IOException {
    Relay busy = new Relay(serve(new PeerTransport(PeerTls.OFF, InstantSource.system())));
    busy.listener.setReceiveBufferSize(8192);
    ExchangeClient member = client(PeerTls.OFF, "n2");
    Propose.Request request = new Propose.Request("c", entry, 0);
    var proposal = member.call(N1, busy.address(), PeerRpc.PROPOSE, request, DEADLINE_MILLIS);
    busy.stalled.join();

    assertThrows(TimeoutException.class, () -> proposal.get(4, TimeUnit.SECONDS));
    busy.resumed.complete(null);
    assertArrayEquals(entry, proposal.join().replies());
  }

  @Test
  void silentConnectionsAreClosedButAnIdleIssuerIsNot() throws IOException {
    int port = serve(new PeerTransport(PeerTls.OFF, InstantSource.system()));
    ExchangeClient issuer = client(PeerTls.OFF, "i1");
    HostPort once = new Relay(port).address();
    IssuerWatch.Request watch = new IssuerWatch.Request(1, "x", 0, 0, List.of(), null);
    issuer.call(N1, once, PeerRpc.ISSUER_WATCH, watch, DEADLINE_MILLIS).join();

    Socket first = new Socket(LOOPBACK, port);
    open.add(first);
    for (int i = 0; i < SILENT; i++) {
      open.add(new Socket(LOOPBACK, port));
    }

    first.setSoTimeout(30_000); // gRPC itself would close it after two minutes.
    first.getInputStream().transferTo(OutputStream.nullOutputStream());
    assertFalse(issuer.call(N1, once, PeerRpc.ISSUER_WATCH, watch, 30_000).join().serving());
  }

  @Test
  void aMemberMayHaveManyOpenCallsButOthersMayNot() throws IOException {
    CompletableFuture<Void> allArrived = new CompletableFuture<>();
    CountDownLatch missing = new CountDownLatch(OPEN_CALLS);
    PeerExchange waiting =
        new ExchangeTest.EchoExchange() {
          @Override
          public CompletableFuture<ReadIndex.Response> readIndex(ReadIndex.Request request) {
            missing.countDown();
            if (missing.getCount() == 0) {
              allArrived.complete(null);
            }
            return allArrived.thenCompose(_ -> super.readIndex(request));
          }
        };
    int port = serve(new PeerTransport(PeerTls.OFF, InstantSource.system()), waiting);
    ExchangeClient member = client(PeerTls.OFF, "n2");
    HostPort address = new HostPort(LOOPBACK.getHostAddress(), port);
    member.call(N1, address, PeerRpc.PROBE, new Probe.Request("n2"), DEADLINE_MILLIS).join();
    Stream.generate(() -> member.call(N1, address, PeerRpc.READ_INDEX, READ, DEADLINE_MILLIS))
        .limit(OPEN_CALLS)
        .toList()
        .forEach(CompletableFuture::join);

    ManagedChannel other =
        NettyChannelBuilder.forAddress(address.host(), port)
            .usePlaintext()
            .directExecutor()
            .build();
    open.add(other::shutdownNow);
    CompletableFuture<Status> firstEnd = new CompletableFuture<>();
    for (int i = 0; i < OPEN_CALLS; i++) {
      // The client sends the headers of a unary call only with its request.
      other
          .newCall(
              PeerRpc.READ_INDEX.descriptor().toBuilder()
                  .setType(MethodType.BIDI_STREAMING)
                  .build(),
              CallOptions.DEFAULT)
          .start(
              new ClientCall.Listener<>() {
                @Override
                public void onClose(Status status, Metadata trailers) {
                  firstEnd.complete(status);
                }
              },
              new Metadata());
    }
    assertEquals(Status.Code.UNAVAILABLE, firstEnd.orTimeout(1, TimeUnit.MINUTES).join().getCode());
  }

  private void assertOnlyOthersAreClosed(PeerTls server, PeerTls member, PeerTls issuer)
      throws IOException {
    int port = serve(new PeerTransport(server, InstantSource.system()));
    ExchangeClient memberClient = client(member, "n2");
    Relay slow = new Relay(port);
    memberClient
        .call(N1, slow.address(), PeerRpc.PROBE, new Probe.Request("n2"), DEADLINE_MILLIS)
        .join();
    CompletableFuture<Propose.Response> proposal =
        memberClient.call(
            N1,
            slow.address(),
            PeerRpc.PROPOSE,
            new Propose.Request("c", entry, 0),
            DEADLINE_MILLIS);
    slow.stalled.join();

    ExchangeClient issuerClient = client(issuer, "i1");
    List<Relay> relays = new ArrayList<>();
    for (int i = 0; i < STALLED; i++) {
      Relay relay = new Relay(port);
      relays.add(relay);
      var _ =
          issuerClient.call(
              N1,
              relay.address(),
              PeerRpc.ISSUER_PROPOSE,
              new IssuerPropose.Request("x", entry, 0),
              DEADLINE_MILLIS);
    }
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> relays.stream().filter(relay -> relay.closed.isDone()).count() >= STALLED / 2);

    slow.resumed.complete(null);
    assertArrayEquals(entry, proposal.join().replies());
  }

  private int serve(PeerTransport transport) throws IOException {
    return serve(transport, new ExchangeTest.EchoExchange());
  }

  private int serve(PeerTransport transport, PeerExchange exchange) throws IOException {
    Server server =
        ExchangeService.addTo(
                NettyServerBuilder.forAddress(new InetSocketAddress(LOOPBACK, 0)),
                exchange,
                transport,
                ExchangeTest.identity("n1"))
            .protocolNegotiator(new PeerBuffers(transport.serverNegotiator(), DIRECT_BYTES_MAX))
            .build()
            .start();
    open.add(server::shutdownNow);
    return server.getPort();
  }

  private ExchangeClient client(PeerTls settings, String name) {
    ExchangeClient client =
        new ExchangeClient(
            new PeerTransport(settings, InstantSource.system()), ExchangeTest.identity(name));
    open.add(client);
    return client;
  }

  /** Relays one connection to the server, and holds back what follows its first bytes. */
  private final class Relay {
    final CompletableFuture<Void> stalled = new CompletableFuture<>();
    final CompletableFuture<Void> resumed = new CompletableFuture<>();

    /** Completes when the server has closed the connection. */
    final CompletableFuture<Void> closed = new CompletableFuture<>();

    private final ServerSocket listener = new ServerSocket(0, 1, LOOPBACK);

    Relay(int port) throws IOException {
      open.add(listener);
      open.add(() -> resumed.complete(null));
      Thread.startVirtualThread(() -> relayRequests(port));
    }

    HostPort address() {
      return new HostPort(LOOPBACK.getHostAddress(), listener.getLocalPort());
    }

    private void relayRequests(int port) {
      try (Socket client = listener.accept();
          Socket server = new Socket(LOOPBACK, port)) {
        Thread.startVirtualThread(() -> relayResponses(server, client));
        byte[] buffer = new byte[8192];
        int relayed = 0;
        for (int count; (count = client.getInputStream().read(buffer)) > 0; relayed += count) {
          if (relayed >= STALL_BYTES) {
            stalled.complete(null);
            resumed.join();
          }
          server.getOutputStream().write(buffer, 0, count);
        }
      } catch (IOException e) {
        stalled.completeExceptionally(e);
      }
    }

    private void relayResponses(Socket server, Socket client) {
      try {
        server.getInputStream().transferTo(client.getOutputStream());
      } catch (IOException _) {
        // A connection that is closed with unread bytes is reset.
      }
      closed.complete(null);
    }
  }
}
