package io.tidemark.redis;

import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.FastThreadLocal;
import io.tidemark.http.capacity.BatchTurns;
import io.tidemark.http.edge.AccessLog;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestProgress.Wait;
import io.tidemark.node.service.request.Result;
import io.tidemark.node.service.request.RunningRequest;
import io.tidemark.redis.keyspace.KeyAccess;
import io.tidemark.redis.keyspace.KeyIncrements;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs {@code INCR} and {@code INCRBY}, from memory if possible. Shared by all connections. */
final class IncrementCommands {

  private static final FastThreadLocal<IdText> TEXTS =
      new FastThreadLocal<>() {
        @Override
        protected IdText initialValue() {
          return new IdText();
        }
      };

  private final KeyAccess access;
  private final KeyIncrements increments;
  private final CommandLog commandLog;

  IncrementCommands(KeyAccess access, CommandLog commandLog) {
    this.access = access;
    this.increments = new KeyIncrements(access);
    this.commandLog = commandLog;
  }

  /**
   * Makes one attempt to issue the numbers of a batch.
   *
   * @param batch may still have commands afterwards, and then needs another attempt
   * @return null if the responses are written; otherwise a stage whose result writes them and must
   *     run on the connection's event loop
   */
  @Nullable CompletionStage<Consumer<RespWriter>> handle(
      Session session, IncrementBatch batch, RespWriter out) {
    return fromMemory(session, batch, out) ? null : start(session, batch);
  }

  /** Makes the attempt if it needn't wait, and returns whether it did. */
  boolean fromMemory(Session session, IncrementBatch batch, RespWriter out) {
    if (AccessLog.isEnabled()) {
      entry(session, batch);
    }
    Result<IdText> result;
    try {
      result = increments.tryIssue(session.context(), batch.key(), batch.count(), begun());
    } catch (RuntimeException e) {
      fail(session, batch, e, out);
      return true;
    }
    if (result != null) {
      respond(session, batch, result, out);
    }
    return result != null;
  }

  /** Starts an attempt that must wait. */
  CompletionStage<Consumer<RespWriter>> start(Session session, IncrementBatch batch) {
    return increments
        .issue(
            entry(session, batch).context(session),
            session.login(),
            batch.key(),
            batch.count(),
            /* costly= */ false) // It has had its turn on the event loop.
        .handle((later, failure) ->
            late -> {
              if (failure == null) {
                respond(session, batch, written(later), late);
              } else {
                fail(session, batch, failure, late);
              }
            });
  }

  /** Returns the turns of the large increments on an event loop. */
  BatchTurns turns(EventExecutor loop) {
    return access.waiting().batchTurns(loop);
  }

  /** Starts timing a batch that waits for its turn. */
  void delay(Session session, IncrementBatch batch) {
    entry(session, batch).progress().waitFor(Wait.QUEUE);
  }

  /** Refuses a batch whose turn came too late. */
  void refuseLate(Session session, IncrementBatch batch, RespWriter out) {
    respond(session, batch, Result.failure(RunningRequest.LATE), out);
  }

  private static IdText begun() {
    return TEXTS.get().begin(IdText.Shape.LINES);
  }

  private static Result<IdText> written(Result<IssuedIds> result) {
    return switch (result) {
      case Result.Failure<IssuedIds>(Problem problem) -> Result.failure(problem);
      case Result.Success<IssuedIds>(IssuedIds ids) -> {
        IdText text = begun();
        ids.writer().accept(text);
        yield text.success();
      }
    };
  }

  private void respond(
      Session session, IncrementBatch batch, Result<IdText> result, RespWriter out) {
    int before = batch.commands();
    Problem problem = batch.acceptResult(result, out);
    if (problem != null) {
      int refused = batch.dropFailed();
      String error = commandLog.refused(entry(session, batch), session, refused, problem);
      for (int i = 0; i < refused; i++) {
        out.error(error);
      }
    } else if (batch.commands() < before) {
      commandLog.issued(batch.entry(), session, before - batch.commands());
    }
  }

  private void fail(Session session, IncrementBatch batch, Throwable cause, RespWriter out) {
    String error = commandLog.failed(entry(session, batch), cause);
    for (int i = batch.dropFailed(); i > 0; i--) {
      out.error(error);
    }
  }

  private CommandLog.Entry entry(Session session, IncrementBatch batch) {
    CommandLog.Entry known = batch.entry();
    if (known == null) {
      known = commandLog.begin(session, batch.command(), batch.name());
      batch.setEntry(known);
    }
    return known;
  }
}
