package io.tidemark.redis;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs one {@code MGET} or {@code MSET} as single commands, in order, on the connection's event
 * loop.
 *
 * <ol>
 *   <li>Nothing runs unless all arguments are valid.
 *   <li>{@code MGET} fails as a whole, because a null would say that a counter is missing.
 *   <li>{@code MSET} goes on after a key that it can never set, so that repeating it reaches the
 *       others. It stops at an error that a retry can cure, and returns that one.
 * </ol>
 */
final class KeyByKey {

  private final Session session;
  private final RedisKeyCommands keyCommands;
  private final Executor eventLoop;
  private final Verb verb;
  private final List<RedisKeyRequest> requests = new ArrayList<>();

  /** The responses of the keys that succeeded. On the heap, so it needs no release. */
  private final ByteBuf responses = Unpooled.buffer();

  private int succeeded;
  private @Nullable String error;

  KeyByKey(
      Session session,
      RedisKeyCommands keyCommands,
      Executor eventLoop,
      Verb verb,
      RedisCommand command)
      throws RefusedCommandException {
    this.session = session;
    this.keyCommands = keyCommands;
    this.eventLoop = eventLoop;
    this.verb = verb;
    int wordsPerKey = verb == Verb.MSET ? 2 : 1;
    for (int i = 1; i < command.size(); i += wordsPerKey) {
      requests.add(RedisKeyRequest.parse(verb, command.withArguments(i, wordsPerKey)));
    }
  }

  /** Returns a stage whose result writes the response. */
  CompletionStage<Consumer<RespWriter>> run() {
    CompletionStage<Boolean> goesOn = CompletableFuture.completedStage(true);
    for (RedisKeyRequest request : requests) {
      goesOn =
          goesOn.thenCompose(go -> go ? run(request) : CompletableFuture.completedStage(false));
    }
    return goesOn.thenApply(_ -> this::write);
  }

  private CompletionStage<Boolean> run(RedisKeyRequest request) {
    return keyCommands.handle(session, request).thenApplyAsync(this::collect, eventLoop);
  }

  /** Takes the response for one key, and returns whether to go on. */
  private boolean collect(Consumer<RespWriter> response) {
    int begin = responses.writerIndex();
    response.accept(new RespWriter(responses, session.isResp3()));
    if (responses.getByte(begin) != '-') {
      succeeded++;
      return !session.hasEnded();
    }
    String text =
        responses
            .toString(begin + 1, responses.writerIndex() - begin - 1, StandardCharsets.UTF_8)
            .strip();
    responses.writerIndex(begin);
    boolean stops = verb == Verb.MGET || ErrorText.isRetryable(text);
    if (stops || error == null) {
      error = text;
    }
    return !stops && !session.hasEnded();
  }

  private void write(RespWriter out) {
    if (error != null) {
      String progress = "; MSET has set %d of %d keys".formatted(succeeded, requests.size());
      out.error(verb == Verb.MSET ? error + progress : error);
    } else if (verb == Verb.MSET) {
      out.simpleString("OK");
    } else {
      out.array(succeeded);
      out.encoded(responses);
    }
  }
}
