package io.tidemark.redis;

import io.netty.buffer.ByteBuf;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.capacity.BatchTurns;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The kinds of pipelined commands that may run together if their keys differ. */
enum Lookahead {
  SETS,
  SMALL_INCREMENTS;

  /**
   * Consumes up to this many commands from the input, and stops at one of another kind or for a key
   * that has occurred. Keys count by their folded names, so that spellings keep their order.
   *
   * @param running the key of the command before them
   */
  List<RedisKeyRequest> take(ByteBuf in, NamespaceName running, int most) {
    Set<NamespaceName> names = new HashSet<>(Set.of(running));
    List<RedisKeyRequest> requests = new ArrayList<>();
    CommandReader reader = new CommandReader();
    while (requests.size() < most) {
      int begin = in.readerIndex();
      RedisKeyRequest next = read(reader, in);
      if (next == null || !includes(next) || !names.add(next.name())) {
        in.readerIndex(begin);
        break;
      }
      requests.add(next);
    }
    return requests;
  }

  private boolean includes(RedisKeyRequest request) {
    return switch (this) {
      case SETS -> request.verb().isSet();
      case SMALL_INCREMENTS -> request.count() > 0 && request.count() <= BatchTurns.SMALL_COUNT_MAX;
    };
  }

  /** Returns the next command if it is complete, valid and about one key, or else null. */
  private static @Nullable RedisKeyRequest read(CommandReader reader, ByteBuf in) {
    try {
      RedisCommand command = reader.read(in);
      Verb verb = command == null ? null : Verb.named(command.name());
      return command != null
              && verb != null
              && verb.isKeyCommand()
              && !verb.takesSeveralKeys()
              && verb.takes(command.size())
          ? RedisKeyRequest.parse(verb, command)
          : null;
    } catch (MalformedCommandException | RefusedCommandException e) {
      return null; // It is read again, and refused in its turn.
    }
  }
}
