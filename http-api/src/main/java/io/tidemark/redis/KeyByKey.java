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
 * Runs one {@code MGET}, {@code MSET} or {@code EXISTS} as {@linkplain CommandGroup groups} of
 * single commands, on the connection's event loop.
 *
 * <ol>
 *   <li>Nothing runs unless all arguments are valid.
 *   <li>A read fails as a whole, because a null or a 0 would say that a counter is missing.
 *   <li>{@code MSET} goes on after a key that it can never set, so that repeating it reaches the
 *       others. It stops after a group with an error that a retry can cure, and returns that one.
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
  private int existing;
  private @Nullable String error;
  private boolean stopped;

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
    return runFrom(0);
  }

  private CompletionStage<Consumer<RespWriter>> runFrom(int first) {
    if (first == requests.size() || stopped || session.hasEnded()) {
      return CompletableFuture.completedStage(this::write);
    }
    CommandGroup group = new CommandGroup(requests.get(first));
    int end = Math.min(requests.size(), first + keyCommands.sizeMax(group));
    int next = first + 1;
    while (next < end && group.add(requests.get(next))) {
      next++;
    }
    return keyCommands
        .run(session, group)
        .thenComposeAsync(
            each -> {
              for (int i = 0; i < each.size(); i++) {
                collect(requests.get(first + i), each.get(i).get());
              }
              return runFrom(first + each.size());
            },
            eventLoop);
  }

  private void collect(RedisKeyRequest request, RedisKeyCommands.Responses response) {
    int begin = responses.writerIndex();
    response.write(request, new RespWriter(responses, session.isResp3()));
    if (responses.getByte(begin) != '-') {
      succeeded++;
      existing += verb == Verb.EXISTS && responses.getByte(begin + 1) == '1' ? 1 : 0;
      return;
    }
    boolean stops = verb != Verb.MSET || response.isRetryable();
    if (error == null || (stops && !stopped)) {
      error =
          responses
              .toString(begin + 1, responses.writerIndex() - begin - 1, StandardCharsets.UTF_8)
              .strip();
    }
    stopped |= stops;
    responses.writerIndex(begin);
  }

  private void write(RespWriter out) {
    if (error != null) {
      String progress = "; MSET has set %d of %d keys".formatted(succeeded, requests.size());
      out.error(verb == Verb.MSET ? error + progress : error);
    } else if (verb == Verb.MSET) {
      out.simpleString("OK");
    } else if (verb == Verb.EXISTS) {
      out.number(existing);
    } else {
      out.array(succeeded);
      out.encoded(responses);
    }
  }
}
