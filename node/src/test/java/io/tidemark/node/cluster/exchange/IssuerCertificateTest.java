package io.tidemark.node.cluster.exchange;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.tls.PeerTransport;
import io.tidemark.node.cluster.tls.TestingAuthority;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.PeerTls;
import io.tidemark.node.config.PeerTlsMode;
import io.tidemark.node.support.certificate.TlsFiles;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The role of the certificate that all issuers share. */
@Timeout(60)
final class IssuerCertificateTest {
  private static final NodeName N1 = new NodeName("n1");
  private static final IssuerWatch.Request WATCH =
      new IssuerWatch.Request(1, "x", 0, 0, List.of(), null);

  @TempDir Path root;
  private final List<AutoCloseable> open = new ArrayList<>();
  private TestingAuthority authority;

  @BeforeEach
  void createAuthority() throws IOException {
    authority = new TestingAuthority(root.resolve("certs"));
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable one : open.reversed()) {
      one.close();
    }
  }

  private Server serve(PeerTls settings) throws IOException {
    Server server =
        ExchangeService.addTo(
                NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0)),
                new ExchangeTest.EchoExchange(),
                new PeerTransport(settings, InstantSource.system()),
                ExchangeTest.identity("n1"))
            .addService(new RaftServerProtocolServiceGrpc.RaftServerProtocolServiceImplBase() {})
            .build()
            .start();
    open.add(server::shutdownNow);
    return server;
  }

  private IssuerWatch.Response watch(Server server, PeerTls settings) {
    try (ExchangeClient client =
        new ExchangeClient(
            new PeerTransport(settings, InstantSource.system()), ExchangeTest.identity("i1"))) {
      return client
          .call(
              N1, new HostPort("127.0.0.1", server.getPort()), PeerRpc.ISSUER_WATCH, WATCH, 10_000)
          .join();
    }
  }

  /** Starts a call without a request, which only an allowed method gets to complain about. */
  private static <Q, A> Status.Code call(ManagedChannel channel, MethodDescriptor<Q, A> method) {
    CompletableFuture<Status.Code> code = new CompletableFuture<>();
    ClientCall<Q, A> call = channel.newCall(method, CallOptions.DEFAULT);
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onClose(Status status, Metadata trailers) {
            code.complete(status.getCode());
          }
        },
        new Metadata());
    call.halfClose();
    return code.join();
  }

  @Test
  void ofAllMethodsOnThePortOnlyThoseOfIssuersAreAllowed() throws IOException {
    Server server = serve(authority.issued(PeerTlsMode.REQUIRED, N1));
    ManagedChannel channel =
        new PeerTransport(authority.issuedForIssuers(), InstantSource.system())
            .configureClient(NettyChannelBuilder.forAddress("127.0.0.1", server.getPort()))
            .build();
    open.add(channel::shutdownNow);

    List<String> allowed =
        server.getServices().stream()
            .flatMap(service -> service.getServiceDescriptor().getMethods().stream())
            .filter(method -> call(channel, method) != Status.Code.PERMISSION_DENIED)
            .map(method -> String.valueOf(method.getBareMethodName()))
            .sorted()
            .toList();
    assertEquals(List.of("Counters", "IssuerPoll", "IssuerPropose", "IssuerWatch"), allowed);
  }

  @Test
  void itMustBeCurrentAndFromATrustedCa() throws IOException {
    Server server = serve(authority.issued(PeerTlsMode.REQUIRED, N1));
    assertFalse(watch(server, authority.issuedForIssuers()).serving());

    PeerTls expired =
        authority.issuedForIssuers(Instant.now().minus(Duration.ofDays(1)), Duration.ofHours(1));
    assertThrows(CompletionException.class, () -> watch(server, expired));
    TlsFiles foreign = new TestingAuthority(root.resolve("other")).issuedForIssuers().own();
    assertThrows(
        CompletionException.class,
        () -> watch(server, new PeerTls(PeerTlsMode.REQUIRED, foreign, authority.file())));
  }

  @Test
  void itCannotStandInForAVoter() throws IOException {
    Server server = serve(authority.issuedForIssuers());
    PeerTls member = authority.issued(PeerTlsMode.REQUIRED, new NodeName("n2"));

    assertThrows(CompletionException.class, () -> watch(server, member));
  }
}
