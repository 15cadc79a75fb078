package io.tidemark.node.cluster.exchange;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.value.NodeName;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.MasterKey;
import io.tidemark.network.PortForward;
import io.tidemark.node.cluster.exchange.Probe.ObservedProgress;
import io.tidemark.node.cluster.member.TestPorts;
import io.tidemark.node.cluster.peer.DrainControl;
import io.tidemark.node.cluster.peer.EncryptionKeyReport;
import io.tidemark.node.cluster.peer.HistoryReport;
import io.tidemark.node.cluster.peer.MemberChange;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.PendingMember;
import io.tidemark.node.cluster.peer.SnapshotResult;
import io.tidemark.node.cluster.peer.Vitals;
import io.tidemark.node.cluster.tls.PeerTransport;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.PeerTls;
import java.io.ByteArrayInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.apache.ratis.thirdparty.io.grpc.Context;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.dataformat.cbor.CBORMapper;

/** Peer requests over real sockets. */
@Timeout(60)
class ExchangeTest {

  private static final long DEADLINE_MILLIS = 10_000;
  private static final NodeName N1 = new NodeName("n1");

  private final ExchangeClient client =
      new ExchangeClient(new PeerTransport(PeerTls.OFF, InstantSource.system()), identity("n2"));
  private final HostPort address = new HostPort("127.0.0.1", TestPorts.next());

  @AfterEach
  void close() {
    client.close();
  }

  @Test
  void requestsAndResponsesArriveUnchanged() throws Exception {
    try (ExchangeServer server = serve(new EchoExchange())) {
      assertEquals(address.port(), server.port());
      Probe.Response probe = call(PeerRpc.PROBE, new Probe.Request("n2"));
      assertEquals("n2", probe.node());
      assertEquals(Probe.Phase.EMPTY, probe.phase());
      assertEquals(null, probe.clusterId());
      assertEquals(new ObservedProgress(7, "nonce", 42), probe.seen());
      assertEquals(new Probe.Skips("3:77", List.of("1:5")), probe.skips());

      byte[] entry = {1, 0, -1};
      Propose.Response propose = call(PeerRpc.PROPOSE, new Propose.Request("c", entry, 10));
      assertEquals(Propose.Verdict.COMMITTED, propose.verdict());
      assertArrayEquals(entry, propose.replies());

      assertEquals("c", call(PeerRpc.STATUS, new Inquiry.Request("c")).clusterId());
      assertEquals(10, call(PeerRpc.READ_INDEX, new ReadIndex.Request("c", 10)).index());
      assertEquals(
          new Applied.Response(true, 3), call(PeerRpc.APPLIED, new Applied.Request("c", 3, 9)));
      assertEquals(
          new Drain.Response(DrainControl.Verdict.LAST_SERVING, "off"),
          call(PeerRpc.DRAIN, new Drain.Request("c", true, false)));
      assertEquals(
          new SnapshotResult(SnapshotResult.Verdict.TAKEN, 1, 2, 3, 4, "c"),
          call(PeerRpc.TAKE_SNAPSHOT, new TakeSnapshot.Request("c")).take());
      assertEquals(PENDING, call(PeerRpc.PENDING, new Pending.Request("c", 9)).member());
      assertEquals(Optional.empty(), call(PeerRpc.PENDING, new Pending.Request("c", 1)).member());
      assertEquals(VITALS, call(PeerRpc.STATUS, new Inquiry.Request("c")).vitals());
    }
  }

  @Test
  void messagesOfEarlierVersionsAskForNoClocksAndNameNoTerm() throws IOException {
    CBORMapper cbor = new CBORMapper();
    byte[] request =
        cbor.writeValueAsBytes(Map.of("clusterId", "c", "entry", new byte[1], "timeoutMillis", 9));
    assertEquals(
        false,
        PeerRpc.PROPOSE.descriptor().parseRequest(new ByteArrayInputStream(request)).addClocks());
    byte[] response = cbor.writeValueAsBytes(Map.of("index", 7));
    assertEquals(
        new ReadIndex.Response(7, 0),
        PeerRpc.READ_INDEX.descriptor().parseResponse(new ByteArrayInputStream(response)));
  }

  @Test
  void aCallOutlivesTheRequestThatItsThreadServes() throws Exception {
    try (ExchangeServer _ = serve(new EchoExchange());
        Context.CancellableContext served = Context.current().withCancellation()) {
      served.cancel(null);
      assertEquals(
          "c", served.call(() -> call(PeerRpc.STATUS, new Inquiry.Request("c"))).clusterId());
    }
  }

  @Test
  void aStalledConnectionIsReplacedAfterOneTimeout() throws Exception {
    AtomicInteger opened = new AtomicInteger();
    AtomicInteger stalled = new AtomicInteger();
    UnaryOperator<OutputStream> filter =
        target ->
            new FilterOutputStream(target) {
              private final int number = opened.incrementAndGet();

              @Override
              public void write(byte[] bytes, int offset, int length) throws IOException {
                if (number != stalled.get()) {
                  out.write(bytes, offset, length);
                }
              }
            };
    HostPort front = new HostPort("127.0.0.1", TestPorts.next());
    Inquiry.Request request = new Inquiry.Request("c");
    try (ExchangeServer _ = serve(new EchoExchange());
        PortForward _ =
            new PortForward(front.port(), address.port(), filter, UnaryOperator.identity())) {
      client.call(N1, front, PeerRpc.STATUS, request, DEADLINE_MILLIS).join();
      stalled.set(1);
      assertThrows(
          CompletionException.class, client.call(N1, front, PeerRpc.STATUS, request, 1_000)::join);
      // gRPC may give up the old connection on another thread.
      Awaitility.await().until(() -> client.hasConnection(front) && opened.get() > 1);
      client.call(N1, front, PeerRpc.STATUS, request, DEADLINE_MILLIS).join();
      assertEquals(2, opened.get());
    }
  }

  @Test
  void keyReportsArriveUnchanged() throws Exception {
    WrappedKey key = DataKey.generate(MasterKey.generate()).wrapped();
    EncryptionKeyReport clear =
        new EncryptionKeyReport(null, List.of(), true, "", List.of(), "", 1, 2, 3);
    EncryptionKeyReport encrypted =
        new EncryptionKeyReport(key, List.of(key), false, "p", List.of("m"), "f", 1, 2, 3);
    EchoExchange reporting =
        new EchoExchange() {
          @Override
          public CompletableFuture<ReportKeys.Response> reportKeys(ReportKeys.Request request) {
            return CompletableFuture.completedFuture(
                new ReportKeys.Response(request.reload() ? encrypted : clear));
          }
        };
    try (ExchangeServer _ = serve(reporting)) {
      assertEquals(clear, call(PeerRpc.REPORT_KEYS, new ReportKeys.Request("c", false)).report());
      assertEquals(
          encrypted, call(PeerRpc.REPORT_KEYS, new ReportKeys.Request("c", true)).report());
    }
  }

  @Test
  void aPeerThatComesBackIsReachedImmediatelyEvenAfterManyFailures() throws Exception {
    for (int i = 0; i < 20; i++) {
      assertThrows(
          CompletionException.class,
          () ->
              client
                  .call(N1, address, PeerRpc.PROBE, new Probe.Request("n2"), DEADLINE_MILLIS)
                  .join());
    }
    try (ExchangeServer server = serve(new EchoExchange())) {
      Awaitility.await()
          .atMost(Duration.ofSeconds(5))
          .ignoreExceptions()
          .until(() -> call(PeerRpc.PROBE, new Probe.Request("n2")).node().equals("n2"));
      assertEquals(address.port(), server.port());
    }
  }

  @Test
  void afterAReconnectTheFirstRequestReachesAPeerThatHasComeBack() throws Exception {
    assertThrows(
        CompletionException.class,
        () ->
            client
                .call(N1, address, PeerRpc.PROBE, new Probe.Request("n2"), DEADLINE_MILLIS)
                .join());
    client.reconnect(address, 50).join(); // Gives up, because the peer is still down.

    try (ExchangeServer _ = serve(new EchoExchange())) {
      client.reconnect(address, DEADLINE_MILLIS).join();
      assertEquals("n2", call(PeerRpc.PROBE, new Probe.Request("n2")).node());
    }
  }

  @Test
  void anUnresponsivePeerTimesOutWithoutDelayingOthers() throws Exception {
    EchoExchange silent =
        new EchoExchange() {
          @Override
          public CompletableFuture<Applied.Response> applied(Applied.Request request) {
            return new CompletableFuture<>();
          }
        };
    try (ExchangeServer server = serve(silent)) {
      CompletableFuture<Applied.Response> never =
          client.call(N1, address, PeerRpc.APPLIED, new Applied.Request("c", 3, 9), 2_000);
      assertEquals(10, call(PeerRpc.READ_INDEX, new ReadIndex.Request("c", 10)).index());
      CompletionException thrown = assertThrows(CompletionException.class, never::join);
      assertEquals("no response within 2000 ms", thrown.getCause().getMessage());
      assertEquals(address.port(), server.port());
    }
  }

  @Test
  void aFailureOfThePeerArrivesWithItsReason() throws Exception {
    EchoExchange failing =
        new EchoExchange() {
          @Override
          public CompletableFuture<ReadIndex.Response> readIndex(ReadIndex.Request request) {
            return CompletableFuture.failedFuture(new IllegalStateException("out of order"));
          }
        };
    try (ExchangeServer server = serve(failing)) {
      CompletionException thrown =
          assertThrows(
              CompletionException.class,
              () ->
                  client
                      .call(N1, address, PeerRpc.READ_INDEX, new ReadIndex.Request("c", 1), 2_000)
                      .join());
      assertTrue(thrown.getMessage().contains("out of order"), thrown.getMessage());
      assertEquals(address.port(), server.port());
    }
  }

  @Test
  void aPortInUseIsAnError() throws Exception {
    try (ExchangeServer server = serve(new EchoExchange())) {
      assertThrows(IOException.class, () -> serve(new EchoExchange()).close());
      assertEquals(address.port(), server.port());
    }
  }

  static PeerIdentity identity(String name) {
    return new PeerIdentity(new NodeName(name), () -> {});
  }

  private ExchangeServer serve(PeerExchange exchange) throws IOException {
    return ExchangeServer.start(
        address, exchange, new PeerTransport(PeerTls.OFF, InstantSource.system()), identity("n1"));
  }

  private <Q, A> A call(PeerRpc<Q, A> call, Q request) throws Exception {
    return client
        .call(N1, address, call, request, DEADLINE_MILLIS)
        .get(DEADLINE_MILLIS, TimeUnit.MILLISECONDS);
  }

  private static final Vitals VITALS =
      new Vitals(
          true,
          1,
          2,
          3,
          4,
          null,
          new HistoryReport(
              List.of(
                  new HistoryReport.Sample(16, Map.of("refs", new HistoryReport.Totals(2, -3)))),
              List.of("n2"),
              true),
          null,
          null,
          false,
          null);

  private static final Optional<PendingMember> PENDING =
      Optional.of(
          new PendingMember(
              new NodeName("n4"), MemberStatus.Role.LISTENER, "h:4", new NodeName("n1"), 5));

  /** Responds to every request. */
  static class EchoExchange implements PeerExchange {

    @Override
    public CompletableFuture<Probe.Response> probe(Probe.Request request) {
      return CompletableFuture.completedFuture(
          new Probe.Response(
              request.node(),
              Probe.Phase.EMPTY,
              null,
              new TreeMap<>(),
              new TreeSet<>(),
              -1,
              new ObservedProgress(7, "nonce", 42),
              new Probe.Skips("3:77", List.of("1:5")),
              null,
              List.of("0123456789abcdef"),
              null,
              new TreeMap<>()));
    }

    @Override
    public CompletableFuture<Propose.Response> propose(Propose.Request request) {
      return CompletableFuture.completedFuture(
          new Propose.Response(Propose.Verdict.COMMITTED, 1, 2, request.entry(), ""));
    }

    @Override
    public CompletableFuture<Inquiry.Response> status(Inquiry.Request request) {
      return CompletableFuture.completedFuture(
          new Inquiry.Response(
              request.clusterId(), "h:1", null, null, -1, -1, -1, "v", "", 0, VITALS, null));
    }

    @Override
    public CompletableFuture<ReadIndex.Response> readIndex(ReadIndex.Request request) {
      return CompletableFuture.completedFuture(new ReadIndex.Response(request.timeoutMillis()));
    }

    @Override
    public CompletableFuture<Applied.Response> applied(Applied.Request request) {
      return CompletableFuture.completedFuture(new Applied.Response(true, request.index()));
    }

    @Override
    public CompletableFuture<HandOver.Response> handOver(HandOver.Request request) {
      return CompletableFuture.completedFuture(new HandOver.Response(request.to(), ""));
    }

    @Override
    public CompletableFuture<Admit.Response> admit(Admit.Request request) {
      return CompletableFuture.completedFuture(new Admit.Response(true, request.node()));
    }

    @Override
    public CompletableFuture<ChangeMembers.Response> changeMembers(ChangeMembers.Request request) {
      return CompletableFuture.completedFuture(
          new ChangeMembers.Response(
              MemberChange.Verdict.DONE, request.expectedIndex(), request.node()));
    }

    @Override
    public CompletableFuture<Dismiss.Response> dismiss(Dismiss.Request request) {
      return CompletableFuture.completedFuture(new Dismiss.Response(true));
    }

    @Override
    public CompletableFuture<Drain.Response> drain(Drain.Request request) {
      return CompletableFuture.completedFuture(
          new Drain.Response(
              request.force() ? DrainControl.Verdict.DONE : DrainControl.Verdict.LAST_SERVING,
              request.drained() ? "off" : "on"));
    }

    @Override
    public CompletableFuture<TakeSnapshot.Response> takeSnapshot(TakeSnapshot.Request request) {
      return CompletableFuture.completedFuture(
          new TakeSnapshot.Response(
              new SnapshotResult(SnapshotResult.Verdict.TAKEN, 1, 2, 3, 4, request.clusterId())));
    }

    @Override
    public CompletableFuture<Pending.Response> pending(Pending.Request request) {
      return CompletableFuture.completedFuture(
          Pending.Response.of(request.timeoutMillis() > 1 ? PENDING : Optional.empty()));
    }
  }
}
