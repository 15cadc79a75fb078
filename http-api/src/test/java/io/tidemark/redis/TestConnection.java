package io.tidemark.redis;

import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.tidemark.clock.Ticker;
import io.tidemark.http.ObservedNode;
import io.tidemark.http.capacity.WaitingRequests;
import io.tidemark.http.edge.RequestIds;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.Turns;
import io.tidemark.redis.keyspace.KeyAccess;
import io.tidemark.redis.keyspace.Keyspace;
import io.tidemark.redis.keyspace.MemberKeyspace;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** A connection to a node that renders each response on one line, such as {@code [:1, :2]}. */
final class TestConnection implements AutoCloseable {

  private final WaitingRequests waiting;
  private final LoadControl load;
  private final EmbeddedChannel channel;

  TestConnection(ObservedNode node) {
    this(node, () -> 0);
  }

  /** Creates a connection whose event loop measures large increments with this clock. */
  TestConnection(ObservedNode node, Ticker ticker) {
    this(node, ticker, new MemberKeyspace(node));
  }

  TestConnection(ObservedNode node, Ticker ticker, Keyspace keyspace) {
    this(node, ticker, keyspace, System::nanoTime);
  }

  /** Creates a connection that times its commands with {@code logTicker}. */
  TestConnection(ObservedNode node, Ticker ticker, Keyspace keyspace, Ticker logTicker) {
    load = new LoadControl(NodeLimits.DEFAULT, ticker);
    waiting = new WaitingRequests(load, 8 + 2 * Turns.ON_CPU, 0, 0);
    CommandLog journal = new CommandLog(new SimpleMeterRegistry(), logTicker, () -> 1);
    KeyAccess access = new KeyAccess(node, waiting);
    channel =
        new EmbeddedChannel(
            new ConnectionHandler(
                new Session(
                    node.admission(),
                    keyspace,
                    new RequestIds(RandomGenerator.of("L64X128MixRandom")).series(),
                    InetAddress.getLoopbackAddress(),
                    1),
                new IncrementCommands(access, journal),
                new RedisKeyCommands(access, journal),
                new ConnectionCommands(node, waiting, journal)));
  }

  /** Takes every turn, for good. */
  void occupyTurns() {
    for (int i = 0; i < Turns.ON_CPU; i++) {
      assertNotNull(load.turns().take("other", false));
    }
  }

  /**
   * Sends the commands in one write and checks their responses.
   *
   * @param script lines of {@code COMMAND => RESPONSE}; the response may be a regular expression
   */
  void expect(String script) {
    List<String[]> lines = script.lines().map(line -> line.split(" => ", 2)).toList();
    assertLinesMatch(
        lines.stream().map(line -> line[1]).toList(),
        send(lines.stream().map(line -> line[0]).toList()));
  }

  List<String> send(List<String> commands) {
    channel.writeInbound(
        Unpooled.wrappedBuffer(
            commands.stream()
                .map(command -> CommandReaderTest.array(List.of(command.split(" ", -1))))
                .toArray(byte[][]::new)));
    List<String> responses = new ArrayList<>();
    Awaitility.await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(1))
        .atMost(Duration.ofMinutes(1))
        .until(() -> {
          channel.runPendingTasks();
          for (ByteBuf in = channel.readOutbound(); in != null; in = channel.readOutbound()) {
            Deque<String> lines =
                new ArrayDeque<>(in.toString(StandardCharsets.UTF_8).lines().toList());
            in.release();
            while (!lines.isEmpty()) {
              responses.add(render(lines));
            }
          }
          return responses.size() >= commands.size();
        });
    return responses;
  }

  private static String render(Deque<String> lines) {
    String line = lines.removeFirst();
    if (line.startsWith("*") || line.startsWith("%")) {
      int size = Integer.parseInt(line.substring(1)) * (line.startsWith("%") ? 2 : 1);
      return Stream.generate(() -> render(lines)).limit(size).toList().toString();
    }
    if (line.equals("$-1")) {
      return "nil";
    }
    return line.startsWith("$") ? "'" + lines.removeFirst() + "'" : line;
  }

  @Override
  public void close() {
    channel.finishAndReleaseAll();
    waiting.interrupt();
  }
}
