package io.tidemark.redis;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.capacity.BatchTurns;
import io.tidemark.http.edge.AccessLog;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Runs the small increments that a connection has pipelined, so that they share their wait for the
 * log. The commands for one key form a {@linkplain IncrementBatch batch}, and get their numbers in
 * order. Confined to the connection's event loop.
 */
final class IncrementPipeline {

  private static final int RESPONSE_BYTES = 24;

  private final Session session;
  private final IncrementCommands increments;
  private final Executor eventLoop;

  /** By folded name, so that the spellings of a key keep their order. */
  private final Map<NamespaceName, Lane> lanes = new LinkedHashMap<>();

  private final List<Lane> commands = new ArrayList<>();

  /**
   * One key's commands.
   *
   * @param responses one line for each. On the heap, so it needs no release
   */
  private record Lane(IncrementBatch batch, ByteBuf responses, RespWriter out) {}

  IncrementPipeline(
      Session session, IncrementCommands increments, Executor eventLoop, IncrementBatch first) {
    this.session = session;
    this.increments = increments;
    this.eventLoop = eventLoop;
    commands.addAll(Collections.nCopies(first.commands(), open(first)));
  }

  private Lane open(IncrementBatch batch) {
    ByteBuf responses = Unpooled.buffer(RESPONSE_BYTES);
    Lane lane = new Lane(batch, responses, new RespWriter(responses, session.isResp3()));
    lanes.put(batch.name(), lane);
    return lane;
  }

  /** Adds the next command if it can run with the others, and returns whether it did. */
  boolean add(RedisKeyRequest request) {
    if (request.count() == 0 || request.count() > BatchTurns.SMALL_COUNT_MAX) {
      return false;
    }
    Lane lane = lanes.get(request.name());
    if (lane == null) {
      lane = open(new IncrementBatch(request.key(), request.count(), 1));
    } else if (AccessLog.isEnabled() || !lane.batch().add(request)) {
      return false; // In the log, each command needs its own line.
    }
    return commands.add(lane);
  }

  /** Returns a stage whose result writes all responses. */
  CompletionStage<Consumer<RespWriter>> run() {
    List<CompletableFuture<Runnable>> waits = new ArrayList<>();
    for (Lane lane : lanes.values()) {
      CompletionStage<Consumer<RespWriter>> later = null;
      while (later == null && lane.batch().commands() > 0 && !session.hasEnded()) {
        later = increments.handle(session, lane.batch(), lane.out());
      }
      if (later != null) {
        waits.add(
            later
                .<Runnable>thenApply(writing -> () -> writing.accept(lane.out()))
                .toCompletableFuture());
      }
    }
    if (waits.isEmpty()) {
      return CompletableFuture.completedStage(this::write);
    }
    return CompletableFuture.allOf(waits.toArray(CompletableFuture<?>[]::new))
        .thenComposeAsync(
            _ -> {
              waits.forEach(wait -> wait.join().run());
              return run();
            },
            eventLoop);
  }

  private void write(RespWriter out) {
    for (Lane lane : commands) {
      out.encoded(lane.responses().readSlice(lane.responses().bytesBefore((byte) '\n') + 1));
    }
  }
}
