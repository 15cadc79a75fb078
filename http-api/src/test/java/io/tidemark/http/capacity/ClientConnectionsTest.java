package io.tidemark.http.capacity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.request.RequestContext;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClientConnectionsTest {
  private static final long MIB = 1 << 20;

  private final ClientConnections all =
      new ClientConnections(new ClientLimits(1, 1, 8, 16 * MIB), new SimpleMeterRegistry(), "http");

  private record Client(EmbeddedChannel channel, ClientConnection connection) {
    Client leavesUnread(int mebibytes) {
      connection.addUnsent(mebibytes * MIB);
      channel.flush();
      return this;
    }

    boolean isOpenAfter(int polls) {
      for (int i = 0; i < polls; i++) {
        channel.advanceTimeBy(ClientConnection.POLL_MILLIS, TimeUnit.MILLISECONDS);
        channel.runPendingTasks();
      }
      channel.runPendingTasks();
      return channel.isOpen();
    }
  }

  private Client connect(String tenant) {
    EmbeddedChannel channel = new EmbeddedChannel();
    channel.freezeTime();
    ClientConnection connection = all.add(channel);
    connection.identify(RequestContext.ofNode(new TenantId(tenant)).caller());
    return new Client(channel, connection);
  }

  @Test
  void aNewConnectionReplacesTheLongestIdleOneOfTheLargestTenant() {
    List<Client> clients =
        Stream.of("quiet", "loud", "loud", "loud", "loud", "loud", "loud")
            .map(this::connect)
            .toList();
    clients.get(1).connection().addRunning(1);
    clients.get(2).channel().flush();

    assertTrue(connect("loud").isOpenAfter(0));
    assertEquals(
        List.of(true, true, true, false, true, true, true),
        clients.stream().map(each -> each.isOpenAfter(0)).toList());
  }

  @Test
  void leakedConnectionsGoBeforeTheRequestsOfALargerTenant() {
    List<Client> polls = Stream.generate(() -> connect("polling")).limit(4).toList();
    polls.forEach(each -> each.connection().addRunning(1));
    List<Client> leaked = Stream.generate(() -> connect("leaking")).limit(4).toList();

    assertTrue(polls.stream().allMatch(each -> each.isOpenAfter(0)));
    assertFalse(leaked.getFirst().isOpenAfter(0));
  }

  @Test
  void aFloodOfRequestsSparesAConnectionThatHasJustOpened() {
    List<Client> flood = Stream.generate(() -> connect("loud")).limit(6).toList();
    flood.forEach(each -> each.connection().addRunning(1));
    Client probe = connect("quiet");
    connect("loud");

    assertTrue(probe.isOpenAfter(0));
    assertFalse(flood.getFirst().isOpenAfter(0));
  }

  @Test
  void aStalledClientStaysUntilMemoryIsShortAndItsTenantIsToBlame() {
    Client loud = connect("loud").leavesUnread(8);
    assertTrue(loud.isOpenAfter(2 * ClientConnection.STALLED_POLLS));

    assertTrue(connect("quiet").leavesUnread(1).isOpenAfter(2 * ClientConnection.STALLED_POLLS));
    assertFalse(loud.isOpenAfter(1));
    assertFalse(all.isShortOfMemory());
  }

  @Test
  void responsesThatWaitForABusyEventLoopAreBounded() {
    Client client = connect("loud");
    for (int i = 0; i < 57; i++) {
      assertTrue(client.connection().tryHandOff("loud", 128 << 10));
    }
    assertFalse(client.connection().tryHandOff("loud", 128 << 10));
    assertTrue(client.connection().tryHandOff("quiet", 128 << 10));
    client.channel().runPendingTasks();
    assertTrue(client.connection().tryHandOff("loud", 128 << 10));
  }

  @Test
  void aSlowReaderKeepsItsConnectionAndItsWaitingBatches() {
    Client slow = connect("a").leavesUnread(9);
    List<Boolean> resumed = new ArrayList<>();
    slow.connection().awaitRoom(resumed::add);
    for (int i = 0; i < 4; i++) {
      slow.channel().writeOutbound(Unpooled.wrappedBuffer(new byte[8 << 10]));
      assertTrue(slow.isOpenAfter(ClientConnection.STALLED_POLLS - 1));
    }
    assertEquals(List.of(), resumed);
    assertFalse(slow.isOpenAfter(2));
  }

  @Test
  void aLongPipelineKeepsItsConnectionWhileItsCommandsFinish() {
    Client pipeline = connect("a");
    pipeline.connection().addReceived(9 * MIB);
    pipeline.channel().flush();
    for (int i = 0; i < 4; i++) {
      pipeline.connection().commandFinished();
      assertTrue(pipeline.isOpenAfter(ClientConnection.STALLED_POLLS - 1));
    }
    assertFalse(pipeline.isOpenAfter(2));
  }

  @Test
  void atTheLimitTheLargestTenantLosesAConnectionAtOnce() {
    Client first = connect("loud").leavesUnread(6);
    Client second = connect("loud").leavesUnread(4);
    assertTrue(connect("quiet").leavesUnread(7).isOpenAfter(0));
    assertFalse(first.isOpenAfter(0));
    assertTrue(second.isOpenAfter(0));
  }

  @Test
  void aTenantsBatchesWaitForItsOwnUnreadResponsesButNotForever() {
    Client stalled = connect("loud").leavesUnread(10);
    Client next = connect("loud");
    assertTrue(connect("quiet").connection().hasRoom());
    assertFalse(next.connection().hasRoom());

    List<Boolean> resumed = new ArrayList<>();
    next.connection().awaitRoom(resumed::add);
    assertTrue(next.isOpenAfter(ClientConnection.WAITING_POLLS_MAX));
    next.connection().awaitRoom(resumed::add);
    var _ = stalled.channel().close();
    assertTrue(next.isOpenAfter(1));
    assertEquals(List.of(false, true), resumed);
  }

  @ParameterizedTest
  @ValueSource(longs = {256, 1_024, 20_000, 65_536, 1 << 20})
  void bothPortsTogetherLeaveFilesToTheNode(long files) {
    var resources = new ClientLimits.Resources(64L << 30, files, 20_000, false, true);
    long left = files - resources.http().connectionsMax() - resources.redis().connectionsMax();
    assertEquals(Math.min(files / 2, 20_000), left);
    assertTrue(resources.http().longPollsMax() < resources.http().connectionsMax());
  }
}
