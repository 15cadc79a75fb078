package io.tidemark.redis;

import io.netty.util.concurrent.FastThreadLocal;
import io.tidemark.http.edge.AccessLog;
import io.tidemark.node.service.Answer;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.Problem;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs {@code INCR} and {@code INCRBY}, from memory if possible. Shared by all connections. */
final class IncreaseCommands {

  private static final FastThreadLocal<IdText> TEXTS =
      new FastThreadLocal<>() {
        @Override
        protected IdText initialValue() {
          return new IdText();
        }
      };

  private final Sequences sequences;
  private final Journal commandLog;

  IncreaseCommands(Sequences sequences, Journal commandLog) {
    this.sequences = sequences;
    this.commandLog = commandLog;
  }

  /**
   * Makes one attempt to issue the numbers of a batch.
   *
   * @param batch may still have commands afterwards, and then needs another attempt
   * @return null if the responses are written; otherwise a stage whose result writes them and must
   *     run on the connection's event loop
   */
  @Nullable CompletionStage<Consumer<AnswerWriter>> answer(
      Session session, Increase batch, AnswerWriter out) {
    if (AccessLog.isOn()) {
      entry(session, batch);
    }
    Answer<IdText> result;
    try {
      result = sequences.tryIssue(session.context(), batch.name(), batch.count(), begun());
    } catch (RuntimeException e) {
      fail(session, batch, e, out);
      return null;
    }
    if (result != null) {
      respond(session, batch, result, out);
      return null;
    }
    return sequences
        .issue(
            session.context().named(entry(session, batch).requestId()),
            session.credential(),
            batch.name(),
            batch.count())
        .handle(
            (later, failure) ->
                late -> {
                  if (failure == null) {
                    respond(session, batch, written(later), late);
                  } else {
                    fail(session, batch, failure, late);
                  }
                });
  }

  private static IdText begun() {
    return TEXTS.get().begin(IdText.Shape.LINES);
  }

  private static Answer<IdText> written(Answer<Consumer<IdText>> result) {
    return switch (result) {
      case Answer.Denied<Consumer<IdText>>(Problem problem) -> Answer.denied(problem);
      case Answer.Granted<Consumer<IdText>>(Consumer<IdText> ids) -> {
        IdText text = begun();
        ids.accept(text);
        yield text.granted();
      }
    };
  }

  private void respond(Session session, Increase batch, Answer<IdText> result, AnswerWriter out) {
    int before = batch.commands();
    Problem problem = batch.take(result, out);
    if (problem != null) {
      int refused = batch.refuse();
      String error = commandLog.refused(entry(session, batch), session, refused, problem);
      for (int i = 0; i < refused; i++) {
        out.error(error);
      }
    } else if (batch.commands() < before) {
      commandLog.issued(batch.entry(), before - batch.commands());
    }
  }

  private void fail(Session session, Increase batch, Throwable cause, AnswerWriter out) {
    String error = commandLog.failed(entry(session, batch), cause);
    for (int i = batch.refuse(); i > 0; i--) {
      out.error(error);
    }
  }

  private Journal.Entry entry(Session session, Increase batch) {
    Journal.Entry known = batch.entry();
    if (known == null) {
      known = commandLog.begin(session, batch.command(), batch.name());
      batch.enter(known);
    }
    return known;
  }
}
