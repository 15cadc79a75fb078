package io.tidemark.node.cluster.exchange;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.node.cluster.member.TestPorts;
import io.tidemark.node.cluster.tls.PeerTransport;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.PeerTls;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.TestingTicker;
import io.tidemark.node.log.counter.CounterCall;
import io.tidemark.node.log.counter.CounterReason;
import io.tidemark.node.log.counter.CounterRequest;
import io.tidemark.node.log.counter.CounterResponse;
import io.tidemark.node.log.counter.CounterValues;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.dataformat.cbor.CBORMapper;

/** Counter requests from n2 to n1, over real sockets. */
@Timeout(60)
class CounterStreamTest {

  private static final NodeName N1 = new NodeName("n1");
  private static final NodeName N2 = new NodeName("n2");
  private static final long TERM = 7;
  private static final CounterValues VALUES = new CounterValues(new IdRange(5, 25, 10), 99, true);

  private final TestingTicker ticker = new TestingTicker();
  private final HostPort address = new HostPort("127.0.0.1", TestPorts.next());
  private final Member sender = new Member();
  private final Member addressee = new Member();
  private final ExchangeClient client =
      new ExchangeClient(
          new PeerTransport(PeerTls.OFF, InstantSource.system()), sender.identity(N2));
  private final CounterStreams streams = new CounterStreams(client, ticker);
  private final BlockingQueue<Arrival> arrivals = new LinkedBlockingQueue<>();
  private ExchangeServer server;
  private volatile Long streamedIndex = 70L;

  /**
   * @param reported null for an issuer's group
   */
  private record Arrival(
      List<CounterCall> group, Map<NodeName, Long> reported, CompletableFuture<Void> round) {}

  @BeforeEach
  void serve() throws IOException {
    server =
        ExchangeServer.start(
            address,
            new Receiver(),
            new PeerTransport(PeerTls.OFF, InstantSource.system()),
            addressee.identity(N1));
  }

  @AfterEach
  void close() {
    client.close();
    server.close();
  }

  @Test
  void aGroupIsAnsweredWithoutWaitingForItsReservations() throws Exception {
    var key = TestingNode.key("orders");
    List<CounterCall> group =
        List.of(
            new CounterCall(
                new CounterRequest.Take(
                    key, new PeriodLabel("2027"), 3, new TimeWindow(1, 2), 2, true)),
            new CounterCall(new CounterRequest.Read(key, PeriodLabel.NONE)),
            new CounterCall(new CounterRequest.Release(key, PeriodLabel.NONE, 9)));
    CompletableFuture<Long> term = streams.send(N1, address, 6, group);
    Arrival arrival = arrivals.take();
    assertEquals(Map.of(N2, 6L), arrival.reported());
    assertEquals(
        group.stream().map(CounterCall::request).toList(),
        arrival.group().stream().map(CounterCall::request).toList());

    arrival.group().get(1).serve(VALUES, CounterReason.HELD);
    arrival.group().get(2).decline(CounterReason.ARCHIVE_SYNC);
    arrival.round().complete(null);
    assertEquals(TERM, term.get());
    assertEquals(CounterResponse.served(VALUES, CounterReason.HELD), group.get(1).response().get());
    assertEquals(
        CounterResponse.declined(CounterReason.ARCHIVE_SYNC), group.get(2).response().get());
    assertFalse(group.get(0).response().isDone());
    arrival.group().get(0).serve(VALUES, CounterReason.REFILL);
    assertEquals(
        CounterResponse.served(VALUES, CounterReason.REFILL), group.get(0).response().get());
  }

  @Test
  void aTakeOfTimestampsKeepsItsStamp() throws Exception {
    var take =
        CounterRequest.Take.ofTimestamps(TestingNode.key("events"), 3, 2, 471_859_200_000_001_234L);
    var _ = streams.send(N1, address, 6, List.of(new CounterCall(take)));

    assertEquals(take, arrivals.take().group().getFirst().request());
  }

  @Test
  void anOversizedGroupIsNotDecoded() {
    var item =
        CounterFrames.Item.of(new CounterRequest.Read(TestingNode.key("a"), PeriodLabel.NONE));
    var frame =
        PeerRpc.COUNTERS.streamRequest(
            new CounterFrames.Request(1, TERM, Collections.nCopies(100_000, item)));

    assertThrows(StatusRuntimeException.class, () -> PeerRpc.COUNTERS.parseRequest(frame));
  }

  @Test
  void aStreamCarriesAnyNumberOfRounds() {
    for (int i = 0; i < 500; i++) {
      assertEquals(TERM, askForTerm(N1));
    }
  }

  @Test
  void anIssuerAndAReplacedProcessHaveNoTermThatCounts() throws Exception {
    send(CounterFrames.NO_TERM);
    assertEquals(null, arrivals.take().reported());
    send(6);
    assertEquals(Map.of(N2, 6L), arrivals.take().reported());
    addressee.othersAdmittedAt = 11;
    send(6);
    assertEquals(Map.of(), arrivals.take().reported());
  }

  @Test
  void anotherNodeAndAReplacedProcessReportNoTerm() {
    assertEquals(CounterFrames.NO_TERM, askForTerm(new NodeName("n3")));
    assertEquals(TERM, askForTerm(N1));
    sender.othersAdmittedAt = 11;
    assertEquals(CounterFrames.NO_TERM, askForTerm(N1));
  }

  @Test
  void aRequestIsDeclinedIfItsPeerIsSilentOrNoLongerLeads() throws Exception {
    CounterCall silent = send(6);
    arrivals.take();
    streams.poll(N1);
    assertFalse(silent.response().isDone());
    ticker.advanceMillis(2_001);
    streams.poll(N1);
    assertEquals(
        CounterResponse.declined(CounterReason.NO_RESPONSE), silent.response().getNow(null));

    ticker.advanceMillis(100);
    CounterCall deposed = send(6);
    arrivals.take();
    streams.poll(null);
    assertEquals(
        CounterResponse.declined(CounterReason.NO_RESPONSE), deposed.response().getNow(null));
  }

  @Test
  void aStreamIsOpenedAgainWhenItsPeerReturns() throws Exception {
    CounterCall call = send(6);
    arrivals.take();
    server.close();
    assertEquals(CounterResponse.declined(CounterReason.NO_RESPONSE), call.response().get());
    serve();
    await()
        .until(() -> {
          ticker.advanceMillis(100);
          return askForTerm(N1) == TERM;
        });
  }

  @Test
  void aReadCarriesItsTermUnlessItsProcessWasReplaced() throws Exception {
    var read = read();
    Arrival arrival = arrivals.take();
    assertEquals(Map.of(N2, 6L), arrival.reported());
    arrival.round().complete(null);
    assertEquals(new ReadIndex.Response(70, TERM), read.get());

    addressee.othersAdmittedAt = 11;
    read();
    assertEquals(Map.of(), arrivals.take().reported());
  }

  @Test
  void aReadEndsWhenTheLeaderChanges() throws Exception {
    var read = read();
    arrivals.take();
    streams.poll(N1);
    assertFalse(read.isDone());
    streams.poll(N2);
    assertEquals(new ReadIndex.Response(-1, CounterFrames.NO_TERM), read.getNow(null));
  }

  @Test
  void aLeaderThatAnswersAReadWithOnlyItsTermIsAskedByAUnaryCall() throws Exception {
    streamedIndex = null;
    var read = read();
    arrivals.take().round().complete(null);
    assertEquals(1_234, read.get().index());
  }

  @Test
  void responsesAreUnderstoodBetweenThisVersionAndThePreviousOne() {
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    record Previous(long id, long term, List<CounterFrames.Result> results) {}
    var cbor =
        CBORMapper.builder()
            .configureForJackson2()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();
    var results =
        List.of(CounterFrames.Result.of(0, CounterResponse.served(VALUES, CounterReason.REFILL)));
    var previous = new Previous(1, TERM, results);
    var current = new CounterFrames.Response(1, TERM, results, null);

    assertEquals(
        current,
        PeerRpc.COUNTERS.parseResponse(new ByteArrayInputStream(cbor.writeValueAsBytes(previous))));
    assertEquals(
        previous, cbor.readValue(PeerRpc.COUNTERS.streamResponse(current), Previous.class));
  }

  @Test
  void aStreamToAnotherNodeIsCountedAsAMismatch() {
    askForTerm(new NodeName("n3"));
    assertEquals(1, sender.mismatches.get());
  }

  private CompletableFuture<ReadIndex.Response> read() {
    return streams.readIndex(N1, address, 6, new ReadIndex.Request("cluster", 1_234));
  }

  private long askForTerm(NodeName node) {
    return streams.send(node, address, CounterFrames.NO_TERM, List.of()).join();
  }

  private CounterCall send(long term) {
    CounterCall call =
        new CounterCall(new CounterRequest.Read(TestingNode.key("orders"), PeriodLabel.NONE));
    streams.send(N1, address, term, List.of(call));
    return call;
  }

  private static final class Member implements PeerIdentity.Raft {
    final AtomicInteger mismatches = new AtomicInteger();
    volatile long othersAdmittedAt = 10;

    PeerIdentity identity(NodeName name) {
      PeerIdentity identity = new PeerIdentity(name, mismatches::incrementAndGet);
      identity.setCluster("cluster");
      identity.setRaft(this);
      return identity;
    }

    @Override
    public long startedAtIndex() {
      return 10;
    }

    @Override
    public long admittedAtIndex(String node) {
      return othersAdmittedAt;
    }

    @Override
    public void reconnect(String node) {}
  }

  private final class Receiver extends ExchangeTest.EchoExchange implements CounterExchange {
    @Override
    public CounterExchange counters() {
      return this;
    }

    @Override
    public long term() {
      return TERM;
    }

    @Override
    public CompletableFuture<?> serve(List<CounterCall> group, Map<NodeName, Long> reported) {
      Arrival arrival = new Arrival(group, reported, new CompletableFuture<>());
      arrivals.add(arrival);
      return arrival.round();
    }

    @Override
    public CompletableFuture<Long> readIndex(Map<NodeName, Long> reported) {
      return serve(List.of(), reported).thenApply(_ -> streamedIndex);
    }

    @Override
    public CompletableFuture<?> send(List<CounterCall> group) {
      return serve(group, null);
    }
  }
}
