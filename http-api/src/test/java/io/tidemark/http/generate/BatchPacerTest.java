package io.tidemark.http.generate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.channel.embedded.EmbeddedChannel;
import io.tidemark.http.capacity.ClientConnections;
import io.tidemark.http.capacity.ClientLimits;
import io.tidemark.http.capacity.WaitingRequests;
import io.tidemark.http.generate.BatchPacer.Decision;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.Turns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A large batch arrives on an event loop that has spent a second on others. */
final class BatchPacerTest {
  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final List<Decision> resumed = new ArrayList<>();
  private long nanos;
  private final BatchPacer pacer =
      new BatchPacer(
          new WaitingRequests(new LoadControl(NodeLimits.DEFAULT, () -> nanos), 8, 0, 0));

  private Decision decide() {
    return pacer.decide(Caller.ANYONE, 10_000, 0);
  }

  @BeforeEach
  void queueABatch() {
    new ClientConnections(new ClientLimits(8, 8, 8, 8 << 20), new SimpleMeterRegistry(), "http")
        .add(channel);
    pacer.attach(channel, () -> resumed.add(decide()));
    assertEquals(Decision.SERVE, decide());
    nanos += Duration.ofSeconds(1).toNanos();
    pacer.begin(Caller.ANYONE);
    assertEquals(Decision.WAIT, decide());
  }

  @AfterEach
  void close() {
    channel.finishAndReleaseAll();
  }

  @Test
  void itIsServedInItsTurn() {
    channel.runPendingTasks();
    assertEquals(List.of(Decision.SERVE), resumed);
    assertFalse(pacer.isWaiting());
  }

  @Test
  void itIsRefusedIfItsTurnComesTooLate() {
    nanos += Turns.WAIT_MAX.toNanos();
    channel.runPendingTasks();
    assertEquals(List.of(Decision.LATE), resumed);
  }

  @Test
  void itIsDroppedIfItsClientLeaves() {
    pacer.close();
    channel.runPendingTasks();
    assertEquals(List.of(), resumed);
    assertFalse(pacer.isWaiting());
  }
}
