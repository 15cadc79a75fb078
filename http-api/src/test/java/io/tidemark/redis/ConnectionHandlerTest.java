package io.tidemark.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.timeout.IdleStateEvent;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Role;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.ObservedNode;
import io.tidemark.http.capacity.WaitingRequests;
import io.tidemark.http.edge.RecentRequests;
import io.tidemark.http.edge.RequestIds;
import io.tidemark.http.problem.ServerLimits;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.Problem;
import io.tidemark.period.Reset;
import io.tidemark.redis.keyspace.KeyAccess;
import io.tidemark.redis.keyspace.MemberKeyspace;
import io.tidemark.redis.keyspace.PlainRule;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Tests the exact bytes of a connection's responses. */
final class ConnectionHandlerTest {

  private static final NamespaceRule FROM_MEMORY = NamespaceRule.of(SequenceRule.DEFAULT);

  @AutoClose private final ObservedNode node = new ObservedNode();
  private final WaitingRequests waiting =
      new WaitingRequests(new LoadControl(NodeLimits.DEFAULT, System::nanoTime), 32, 0, 0);
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final CommandLog journal = new CommandLog(registry, System::nanoTime, () -> 1);
  private final KeyAccess access = new KeyAccess(node, waiting);
  private final Flushes flushes = new Flushes();
  private final EmbeddedChannel channel = new EmbeddedChannel(flushes, handler());

  private static final class Flushes extends ChannelOutboundHandlerAdapter {
    int count;

    @Override
    public void flush(ChannelHandlerContext context) {
      count++;
      context.flush();
    }
  }

  private ConnectionHandler handler() {
    return new ConnectionHandler(
        new Session(
            node.admission(),
            new MemberKeyspace(node),
            new RequestIds(RandomGenerator.of("L64X128MixRandom")).series(),
            InetAddress.getLoopbackAddress(),
            5),
        new IncrementCommands(access, journal),
        new RedisKeyCommands(access, journal),
        new ConnectionCommands(node, waiting, journal));
  }

  @AfterEach
  void end() {
    channel.finishAndReleaseAll();
    waiting.interrupt();
  }

  /** Sends commands in one write, and compares all responses. */
  private void assertResponses(String expected, String... commands) {
    channel.writeInbound(
        Unpooled.wrappedBuffer(
            Stream.of(commands)
                .map(command -> CommandReaderTest.array(List.of(command.split(" ", -1))))
                .toArray(byte[][]::new)));
    assertComes(expected);
  }

  private void assertComes(String expected) {
    StringBuilder come = new StringBuilder();
    Awaitility.await()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(1))
        .until(() -> {
          channel.runPendingTasks();
          for (ByteBuf next = channel.readOutbound(); next != null; next = channel.readOutbound()) {
            come.append(next.toString(StandardCharsets.UTF_8));
            next.release();
          }
          return come.length() >= expected.length();
        });
    assertEquals(expected, come.toString());
  }

  /** Checks the prefix of an error response. */
  private void assertRefused(String begin, String command) {
    channel.writeInbound(
        Unpooled.wrappedBuffer(CommandReaderTest.array(List.of(command.split(" ", -1)))));
    Awaitility.await()
        .pollInterval(Duration.ofMillis(1))
        .until(() -> {
          channel.runPendingTasks();
          return !channel.outboundMessages().isEmpty();
        });
    ByteBuf response = channel.readOutbound();
    String text = response.toString(StandardCharsets.UTF_8);
    response.release();
    assertTrue(text.startsWith("-" + begin) && text.indexOf("\r\n") == text.length() - 2, text);
  }

  @Test
  void aNewKeyStartsAtOneAndIsMonotonicAcrossTheCluster() {
    assertResponses(":1\r\n:2\r\n", "INCR order:id", "incr order:id");

    assertEquals(SequenceMode.MONOTONIC, node.rule("order.id").sequence().mode(), "on every node");
    assertResponses("$1\r\n2\r\n$-1\r\n", "GET order:id", "GET other");
    assertResponses(":1\r\n:0\r\n+string\r\n", "EXISTS order:id", "EXISTS other", "TYPE order:id");
    node.delete("order.id");
    assertResponses(":3\r\n", "INCR order:id");
    node.delete("order.id");
    assertResponses("+OK\r\n:101\r\n", "SET order:id 100", "INCR order:id");
  }

  @Test
  void pipelinedCommandsGetResponsesInOrderWithOneFlush() {
    node.put("n", FROM_MEMORY);
    // Only a busy sequence is served from memory.
    for (int i = 1; i <= 12; i++) {
      assertResponses(":" + i + "\r\n", "INCR n");
    }
    flushes.count = 0;
    node.issued.clear();

    assertResponses(
        ":13\r\n:14\r\n:15\r\n+PONG\r\n:16\r\n", "INCR n", "INCR n", "INCR n", "PING", "INCR n");

    assertEquals(1, flushes.count);
    assertEquals(2, node.issued.size(), "those in a row are one request");
    assertEquals(
        16, registry.get("tidemark.redis.commands").tag("result", "granted").counter().count());
  }

  @Test
  void aWaitingCommandDelaysLaterOnes() {
    assertResponses(
        ":1\r\n+PONG\r\n:2\r\n$1\r\n2\r\n:12\r\n",
        "INCR a",
        "PING",
        "INCR a",
        "GET a",
        "INCRBY a 10");
    assertTrue(channel.config().isAutoRead());
  }

  @Test
  void incrementsOfDifferentKeysWaitTogetherAndAreAnsweredInOrder() {
    assertResponses("+OK\r\n+OK\r\n", "SET b 20", "SET c 30");
    String commands = "INCR a\r\nINCR a\r\nINCRBY b 5\r\nINCR c\r\nINCR b\r\nGET c\r\nINCR a\r\n";

    // This runs none of the channel's tasks, so no response can release the next command.
    channel
        .pipeline()
        .context(flushes)
        .fireChannelRead(Unpooled.copiedBuffer(commands, StandardCharsets.US_ASCII));
    Awaitility.await().until(() -> node.issued.size() == 3);

    assertComes(":1\r\n:2\r\n:25\r\n:31\r\n:26\r\n$2\r\n31\r\n:3\r\n");
  }

  @Test
  void anIncrementThatIsTriedAgainStillPrecedesTheFollowingResponses() {
    node.put("n", FROM_MEMORY);
    node.put("other", FROM_MEMORY);
    assertResponses(":1\r\n:1\r\n", "INCR n", "INCR other");
    // This caches both keys, so that their requests reach the node in order.
    assertResponses(":2\r\n:2\r\n", "INCR n", "INCR other");
    node.gaps.add(1);

    // 3, 5 and 6 are burned.
    assertResponses(":9\r\n:3\r\n", "INCRBY n 3", "INCR other");
  }

  @Test
  void numbersWithAGapAreNeverReturnedAsConsecutive() {
    node.put("n", FROM_MEMORY);
    assertResponses(":1\r\n", "INCR n");
    node.gaps.addAll(List.of(5, 1));

    // 2 and 8 to 16, then 17 and 19 to 27 are burned.
    assertResponses(":37\r\n", "INCRBY n 10");
    assertRefused("ERR increment must be 0 to 10000", "INCRBY n 10001");
    assertRefused("ERR increment must be 0 to 10000", "INCRBY n -1");
  }

  @Test
  void theLastNumbersGoToTheEarliestCommands() {
    node.put(
        "n",
        NamespaceRule.of(SequenceRule.plain(SequenceMode.RANGE, 1, 1, 3, new RangeSize(1, 1))));
    assertResponses(":1\r\n", "INCR n");

    String none =
        "-ERR sequence_exhausted: namespace n has 0 values left up to its max 3, 1 were asked"
            + " for\r\n";
    assertResponses(":2\r\n:3\r\n" + none + none, "INCR n", "INCR n", "INCR n", "INCR n");
  }

  @Test
  void rejectsRulesThatDoNotYieldPlainNumbers() {
    SequenceRule plain = SequenceRule.DEFAULT;
    node.put("uuids", NamespaceRule.of(Kind.UUID7));
    node.put("invoices", NamespaceRule.of(plain.withTemplate("R-{seq}", Reset.NONE, "UTC")));
    node.put(
        "tens",
        NamespaceRule.of(SequenceRule.plain(SequenceMode.RANGE, 1, 10, 999, new RangeSize(1, 1))));
    node.put("gapless", NamespaceRule.of(plain.withMode(SequenceMode.GAPLESS)));

    for (String name : List.of("uuids", "invoices", "tens", "gapless")) {
      assertRefused("WRONGTYPE wrong_kind: namespace " + name, "INCR " + name);
      assertRefused("WRONGTYPE", "GET " + name);
    }
    assertEquals(0, node.issued.size());
  }

  @Test
  void anUnfrozenRuleIsCheckedEveryTime() {
    node.put(
        "n",
        NamespaceRule.of(SequenceRule.plain(SequenceMode.RANGE, 1, 1, 3, new RangeSize(1, 1))));
    assertRefused("ERR sequence_exhausted", "INCRBY n 5");
    int before = node.issued.size();
    node.delete("n");
    node.put(
        "n", NamespaceRule.of(SequenceRule.DEFAULT.withTemplate("R-{seq}", Reset.NONE, "UTC")));

    assertRefused("WRONGTYPE", "INCR n");

    assertEquals(before, node.issued.size(), "no number is burned");
  }

  @Test
  void neverReturnsANumberThatTheClusterDoesNotKnow() {
    node.put("n", FROM_MEMORY);
    node.put("zero", PlainRule.startingAt(0));

    assertRefused("WRONGTYPE wrong_kind: the last number of n is unknown", "GET n");
    assertResponses("$-1\r\n:0\r\n$1\r\n0\r\n", "GET zero", "INCR zero", "GET zero");
    assertResponses(":1\r\n", "INCR n");
    assertRefused("ERR namespace n exists", "SET n 1");
  }

  @Test
  void aKeysStartIsSetOnceAndNeverLowered() {
    assertResponses("+OK\r\n$3\r\n100\r\n", "SET a 100 NX", "GET a");
    assertResponses(":101\r\n$-1\r\n", "INCR a", "SET a 0 NX");
    assertResponses(":1\r\n:0\r\n", "SETNX b 0", "SETNX b 0");
    assertResponses("+OK\r\n+OK\r\n:8\r\n", "SET c 7", "SET c 7", "INCR c");
    assertRefused("ERR namespace c exists", "SET c 7");
    assertRefused("ERR syntax error", "SET d 7 XX");
    assertRefused("ERR value is not an integer", "SET d seven NX");
  }

  @Test
  void enforcedAccessRequiresAnApiKeyAsOverHttp() {
    node.keys.create("issuer", TenantId.DEFAULT, grants(Role.ISSUER));
    node.keys.create("admin", TenantId.DEFAULT, grants(Role.ADMIN));

    for (Verb verb : Verb.values()) {
      if (!verb.isAllowedBeforeAuth()) {
        assertRefused("NOAUTH Authentication required", shortest(verb));
      }
    }
    assertResponses("+RESET\r\n", "RESET"); // One of them was SELECT 1.
    assertRefused("NOAUTH Authentication required", "HELLO 3");
    assertRefused("WRONGPASS credentials_invalid: the credential is neither", "AUTH default wrong");
    assertRefused(
        "WRONGPASS credentials_invalid: the credential is too long",
        "AUTH " + "x".repeat(ServerLimits.HEADERS_BYTES_MAX + 1));
    assertFalse(
        RecentRequests.PROCESS
            .latest(request -> request.method().equals("AUTH") && request.status() == 401, 1)
            .isEmpty(),
        "it is told of as over HTTP");
    assertResponses("+OK\r\n+PONG\r\n", "AUTH issuer", "PING");
    assertRefused("NOPERM not_allowed: namespace a does not exist", "INCR a");
    assertRefused("NOPERM", "GET a");
    assertResponses(
        "+OK\r\n:1\r\n+OK\r\n:2\r\n", "AUTH x admin", "INCR a", "AUTH issuer", "INCR a");
    assertRefused("NOPERM", "GET a");
    node.keys.revoke("issuer");
    assertRefused("WRONGPASS", "INCR a");
    assertResponses("+RESET\r\n", "RESET");
    assertRefused("NOAUTH", "INCR a");
  }

  @Test
  void anOpenConnectionLosesTheGrantsThatItsKeyLoses() {
    node.put("a", FROM_MEMORY);
    node.keys.create("shop", TenantId.DEFAULT, grants(Role.ISSUER));
    assertResponses("+OK\r\n:1\r\n:2\r\n", "AUTH shop", "INCR a", "INCR a");

    node.keys.setGrants("shop", grants(Role.READER));
    assertRefused("NOPERM", "INCR a");
  }

  /** Every command on a key requires a permission. */
  @Test
  void keyCommandsRequireANamespacePermission() {
    node.put("1", FROM_MEMORY);
    node.keys.create("monitor", TenantId.DEFAULT, grants(Role.MONITOR));
    assertResponses("+OK\r\n", "AUTH monitor");

    for (Verb verb : Verb.values()) {
      if (verb.isKeyCommand()) {
        assertRefused("NOPERM", shortest(verb));
      }
    }
    assertEquals(0, node.issued.size());
  }

  /** Uses the number 1 for every argument. */
  private static String shortest(Verb verb) {
    int words = 1;
    while (!verb.takes(words)) {
      words++;
    }
    return verb.name() + " 1".repeat(words - 1);
  }

  private static Grants grants(Role role) {
    return new Grants(List.of(new Grant(role)));
  }

  /** The handshakes were recorded against Redis 7. */
  @Test
  void supportsTheHandshakesOfCommonClients() {
    String modules = "$7\r\nmodules\r\n*0\r\n";
    String greeting =
        "$6\r\nserver\r\n$5\r\nredis\r\n$7\r\nversion\r\n$5\r\n7.2.0\r\n$5\r\nproto\r\n:%d\r\n"
            + "$2\r\nid\r\n:5\r\n$4\r\nmode\r\n$10\r\nstandalone\r\n$4\r\nrole\r\n$6\r\nmaster\r\n"
            + modules;

    assertResponses("*14\r\n" + greeting.formatted(2), "HELLO 2");
    assertResponses(
        "%7\r\n" + greeting.formatted(3) + "+OK\r\n+OK\r\n+OK\r\n",
        "HELLO 3 AUTH default secret SETNAME app",
        "CLIENT SETINFO lib-name Lettuce",
        "CLIENT SETINFO lib-ver 6.5",
        "SELECT 0");
    assertResponses(
        "$3\r\napp\r\n:5\r\n_\r\n%0\r\n%0\r\n",
        "CLIENT GETNAME", "CLIENT ID", "GET missing", "COMMAND DOCS", "CONFIG GET save");
    assertRefused("NOPROTO", "HELLO 4");
    assertRefused("ERR unknown command 'DECR'; numbers only rise", "decr a");
    for (String verb : List.of("eval", "EVAL_RO", "EVALSHA", "EVALSHA_RO", "SCRIPT")) {
      assertRefused("ERR scripts are not supported; send INCR", verb + " a 0");
    }
    assertRefused("ERR unknown command 'LPUSH'; Tidemark only gives out numbers", "LPUSH a 10");
    assertRefused("ERR wrong number of arguments for 'incr' command", "INCR");
    assertResponses("+OK\r\n", "QUIT");
    assertFalse(channel.isActive());
  }

  @Test
  void theFirstClientInClusterModeIsLogged() {
    Logger logger = (Logger) LoggerFactory.getLogger(ConnectionCommands.class);
    ListAppender<ILoggingEvent> logged = new ListAppender<>();
    logged.start();
    logger.addAppender(logged);
    try {
      assertRefused("ERR unknown command 'CLUSTER'", "CLUSTER SLOTS");
      assertRefused("ERR unknown command 'CLUSTER'", "CLUSTER SHARDS");
    } finally {
      logger.detachAppender(logged);
    }

    String thread = Thread.currentThread().getName(); // Other tests run beside this one.
    assertEquals(
        1, logged.list.stream().filter(event -> event.getThreadName().equals(thread)).count());
  }

  @Test
  void aPendingTokenKeyIsNotTheNodesFailure() {
    node.put("n", FROM_MEMORY);
    assertResponses(":1\r\n", "INCR n");
    node.problem = Problem.unavailable(Problem.Code.TOKEN_KEY_PENDING, "no key");

    assertRefused("TRYAGAIN token_key_pending: no key", "INCR n");
    assertEquals(0, registry.get("tidemark.redis.failures").counter().count());
  }

  @Test
  void aStoppingNodeSendsItsClientsToAnotherNode() {
    node.put("n", FROM_MEMORY);
    assertResponses(":1\r\n", "INCR n");
    node.problem = Problem.unavailable(Problem.Code.NOT_READY, "it starts");
    assertRefused("LOADING not_ready: it starts", "INCR n");
    assertTrue(channel.isActive());

    node.problem = Problem.unavailable(Problem.Code.DRAINING, "it stops");

    assertRefused("TRYAGAIN draining: it stops", "INCR n");
    assertEquals(0, registry.get("tidemark.redis.failures").counter().count());
    assertFalse(channel.isActive());
  }

  @ParameterizedTest
  @CsvSource({
    "PING, NOT_READY, LOADING not_ready, true",
    "PING, DRAINING, TRYAGAIN draining, false",
    "PING, NO_QUORUM, TRYAGAIN no_quorum, false",
    "ECHO x, DRAINING, TRYAGAIN draining, false"
  })
  void aHealthCheckFailsWhileTheNodeCannotServe(
      String check, Problem.Code code, String error, boolean staysOpen) {
    node.problem = Problem.unavailable(code, "why");

    assertRefused(error + ": why", check);

    assertEquals(staysOpen, channel.isActive());
    assertEquals(0, registry.get("tidemark.redis.failures").counter().count());
  }

  @Test
  void aNodeWithoutAQuorumClosesTheConnectionAfterItsRefusal() {
    assertResponses(":1\r\n", "INCR n");
    node.problem = Problem.unavailable(Problem.Code.NO_QUORUM, "it is alone");

    assertResponses("-TRYAGAIN no_quorum: it is alone\r\n", "INCR n", "GET n");

    assertFalse(channel.isActive());
  }

  @Test
  void commandsThatWereStartedTogetherAreAnsweredBeforeTheConnectionCloses() {
    node.problem = Problem.unavailable(Problem.Code.NO_QUORUM, "alone");

    assertResponses(
        "-TRYAGAIN no_quorum: alone\r\n".repeat(3), "SET a 1", "SET b 2", "SET c 3", "PING");

    assertFalse(channel.isActive());
  }

  @Test
  void aPipelineTakesOnlySparePlacesAmongTheRequestsThatWaitForIds() {
    for (int i = 0; i < KeyAccess.WAITING_IDS_MAX - 2; i++) {
      assertNotNull(node.load().ids().tryEnter("other"));
    }
    assertEquals(2, access.togetherMax());
  }

  @Test
  void aClientMayIdleBetweenCommandsButNotWithinOne() {
    assertResponses("+PONG\r\n", "PING");
    channel.pipeline().fireUserEventTriggered(IdleStateEvent.READER_IDLE_STATE_EVENT);
    assertTrue(channel.isActive());

    channel.writeInbound(Unpooled.copiedBuffer("*2\r\n$4\r\nIN", StandardCharsets.US_ASCII));
    channel.pipeline().fireUserEventTriggered(IdleStateEvent.READER_IDLE_STATE_EVENT);
    assertFalse(channel.isActive());
  }

  @Test
  void discardsConsumedBytesEvenIfEveryReadEndsMidCommand() {
    ByteBuf first = Unpooled.buffer();
    first.writeBytes("PING\r\nPI".getBytes(StandardCharsets.US_ASCII));
    int capacity = first.capacity();
    channel.writeInbound(first);

    for (int i = 0; i < capacity; i++) {
      channel.writeInbound(Unpooled.copiedBuffer("NG\r\nPI", StandardCharsets.US_ASCII));
    }

    assertEquals(capacity, first.capacity());
  }

  @Test
  void pausesReadingOnlyOnceInputQueuesBehindAWaitingCommand() {
    // The first command for a key waits for a thread, and resumes with the channel's tasks.
    ChannelHandlerContext context = channel.pipeline().context(flushes);
    context.fireChannelRead(Unpooled.copiedBuffer("INCR a\r\n", StandardCharsets.US_ASCII));
    assertTrue(channel.config().isAutoRead());

    context.fireChannelRead(Unpooled.copiedBuffer("PING\r\n", StandardCharsets.US_ASCII));
    assertFalse(channel.config().isAutoRead());

    assertComes(":1\r\n+PONG\r\n");
    assertTrue(channel.config().isAutoRead());
  }

  @Test
  void pausesReadingWhileTheClientDoesNotReadResponses() {
    node.put("n", FROM_MEMORY);
    assertResponses(":1\r\n", "INCR n");
    channel.unsafe().outboundBuffer().setUserDefinedWritability(1, false);
    channel.writeInbound(Unpooled.copiedBuffer("INCR n\r\nPING\r\n", StandardCharsets.US_ASCII));
    assertEquals(1, node.issued.size());
    assertFalse(channel.config().isAutoRead());

    channel.unsafe().outboundBuffer().setUserDefinedWritability(1, true);

    assertComes(":2\r\n+PONG\r\n");
    assertTrue(channel.config().isAutoRead());
  }

  /** A web page can make a browser send such a request to a local port. */
  @ParameterizedTest
  @ValueSource(strings = {"POST / HTTP/1.1", "PUT / HTTP/1.1\r\nhost: localhost"})
  void requestsOfAnotherProtocolHaveNoEffect(String head) {
    channel.writeInbound(
        Unpooled.copiedBuffer(head + "\r\n\r\nINCR a\r\n", StandardCharsets.US_ASCII));
    channel.runPendingTasks();

    assertFalse(channel.isActive());
    assertEquals(0, node.issued.size());
  }

  @Test
  void theDocumentationHasEveryCommand() throws IOException {
    List<String> lines = Files.readAllLines(Path.of("..", "docs", "guides", "redis.md"));
    for (Verb verb : Verb.values()) {
      assertTrue(
          lines.stream().anyMatch(line -> line.startsWith("| `") && line.contains(verb.name())),
          verb.name());
    }
  }
}
