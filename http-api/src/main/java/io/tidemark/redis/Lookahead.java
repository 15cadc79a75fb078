package io.tidemark.redis;

import io.netty.buffer.ByteBuf;
import java.util.function.Predicate;

/** Takes the pipelined commands that may run together with the one before them. */
final class Lookahead {

  private Lookahead() {}

  /** Takes a command if it can run with the others. */
  private interface Group {
    boolean add(Verb verb, RedisCommand command) throws RefusedCommandException;
  }

  /** Consumes up to this many commands about single keys, as long as they are accepted. */
  static void take(ByteBuf in, int most, Predicate<RedisKeyRequest> accepts) {
    consume(
        in,
        most,
        (verb, command) ->
            verb.isKeyCommand()
                && !verb.runsKeyByKey(command.size())
                && accepts.test(RedisKeyRequest.parse(verb, command)));
  }

  /** Like {@link #take}, for commands about hashes. */
  static void takeOfHashes(ByteBuf in, int most, Predicate<HashRequest> accepts) {
    consume(
        in,
        most,
        (verb, command) -> verb.isHashCommand() && accepts.test(HashRequest.parse(verb, command)));
  }

  private static void consume(ByteBuf in, int most, Group group) {
    CommandReader reader = new CommandReader();
    for (int i = 0; i < most && in.isReadable(); i++) {
      int begin = in.readerIndex();
      if (!addNext(reader, in, group)) {
        in.readerIndex(begin);
        return;
      }
    }
  }

  /** Returns whether the next command is complete, valid and accepted. */
  private static boolean addNext(CommandReader reader, ByteBuf in, Group group) {
    try {
      RedisCommand command = reader.read(in);
      Verb verb = command == null ? null : Verb.named(command.name());
      return command != null
          && verb != null
          && verb.takes(command.size())
          && group.add(verb, command);
    } catch (MalformedCommandException | RefusedCommandException e) {
      return false; // It is read again, and refused in its turn.
    }
  }
}
