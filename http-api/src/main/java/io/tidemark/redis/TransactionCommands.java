package io.tidemark.redis;

import io.tidemark.redis.QueuedCommands.OnConnection;
import io.tidemark.redis.QueuedCommands.OnData;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Handles {@code MULTI}, {@code EXEC} and related commands for one connection, on its event loop.
 */
final class TransactionCommands {

  private final Session session;
  private final RedisKeyCommands keyCommands;
  private final ConnectionCommands connectionCommands;
  private @Nullable QueuedCommands open;

  /**
   * {@code WATCH} succeeds and the transaction after it is refused. If {@code WATCH} itself failed,
   * a client that does not wait for its response would run the transaction unguarded.
   */
  private boolean watching;

  TransactionCommands(
      Session session, RedisKeyCommands keyCommands, ConnectionCommands connectionCommands) {
    this.session = session;
    this.keyCommands = keyCommands;
    this.connectionCommands = connectionCommands;
  }

  /** Returns whether this class handles the command in the current state. */
  boolean handles(Verb verb) {
    return switch (verb) {
      case MULTI, EXEC, DISCARD, WATCH, UNWATCH -> true;
      case QUIT, RESET -> false;
      default -> open != null;
    };
  }

  /** Returns whether the command is accepted from a connection that has yet to authenticate. */
  boolean needsNoKey(Verb verb) {
    // A node can become ready at any moment. If it had refused MULTI, it would then run the
    // commands behind it one by one.
    return verb == Verb.MULTI
        ? connectionCommands.isStarting()
        : verb == Verb.DISCARD && open != null;
  }

  /**
   * Handles a command.
   *
   * @param length its size in bytes
   * @return null if the response is written; else writes it, on the connection's event loop
   */
  @Nullable CompletionStage<Consumer<RespWriter>> handle(
      Verb verb, RedisCommand command, int length, RespWriter out) throws RefusedCommandException {
    QueuedCommands transaction = open;
    if (transaction == null) {
      outside(verb, out);
      return null;
    }
    switch (verb) {
      case MULTI -> out.error("ERR MULTI calls can not be nested");
      case WATCH -> out.error("ERR WATCH inside MULTI is not allowed");
      case DISCARD -> {
        discard();
        out.simpleString("OK");
      }
      case EXEC -> {
        discard();
        return execute(transaction, out);
      }
      default -> {
        transaction.add(verb, command, length);
        out.simpleString("QUEUED");
      }
    }
    return null;
  }

  /**
   * Refuses a command, which fails an open transaction.
   *
   * @param verb null if the command is unknown
   */
  void refuse(@Nullable Verb verb, String error, RespWriter out) {
    QueuedCommands transaction = open;
    if (transaction != null && verb == Verb.EXEC) {
      discard();
      out.error("EXECABORT Transaction discarded because of: " + error);
      return;
    }
    if (transaction != null) {
      transaction.fail(error);
    }
    out.error(error);
  }

  int queuedBytes() {
    return open == null ? 0 : open.bytes();
  }

  void discard() {
    open = null;
    watching = false;
  }

  private void outside(Verb verb, RespWriter out) {
    switch (verb) {
      case MULTI -> open = new QueuedCommands(watching);
      case WATCH -> watching = true;
      case UNWATCH -> watching = false;
      default -> {
        out.error("ERR %s without MULTI".formatted(verb));
        return;
      }
    }
    out.simpleString("OK");
  }

  private @Nullable CompletionStage<Consumer<RespWriter>> execute(
      QueuedCommands transaction, RespWriter out) {
    String error = transaction.firstError();
    if (error != null) {
      // Some clients show only this error, so it repeats the cause.
      out.error("EXECABORT Transaction discarded because of previous errors. First: " + error);
      return null;
    }
    if (!transaction.hashRequests().isEmpty()) {
      return keyCommands
          .hashes()
          .runAtomically(session, transaction.hashRequests())
          .thenApply(finish -> late -> write(transaction, finish.get(), late));
    }
    if (transaction.requests().isEmpty()) {
      write(transaction, (_, _) -> {}, out);
      return null;
    }
    List<RedisKeyRequest> requests = transaction.requests();
    return keyCommands
        .run(session, Verb.EXEC, requests)
        .thenApply(finish ->
            late -> {
              RedisKeyCommands.Responses ofKey = finish.get();
              write(transaction, (index, to) -> ofKey.write(requests.get(index), to), late);
            });
  }

  private void write(QueuedCommands transaction, IndexedResponses responses, RespWriter out) {
    int index = 0;
    out.array(transaction.queued().size());
    for (QueuedCommands.Queued queued : transaction.queued()) {
      switch (queued) {
        case OnData _ -> responses.write(index++, out);
        case OnConnection(Verb verb, _) when verb == Verb.UNWATCH -> out.simpleString("OK");
        case OnConnection(Verb verb, RedisCommand command) -> {
          // Only AUTH and HELLO respond later, and they are never queued.
          var _ = connectionCommands.handle(session, verb, command, out);
        }
      }
    }
  }
}
