package io.tidemark.redis;

import io.tidemark.core.series.SeriesCommand;
import io.tidemark.layout.DecimalText;
import io.tidemark.node.register.line.LineService;
import io.tidemark.redis.keyspace.RedisKey;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * A command about one hash, with valid arguments. A hash is a namespace of unprinted series, and a
 * field is a series.
 */
record HashRequest(Verb verb, RedisKey key, List<String> fields, Action action) {

  private static final int SCAN_COUNT_DEFAULT = 100;

  /** What a command does. */
  sealed interface Action {}

  /**
   * Takes consecutive numbers of the field. With 0 it reads the field, and creates a missing one.
   */
  record Increment(int count) implements Action {}

  /** Lets the fields continue after these values. */
  record Seed(List<SeriesCommand.Last> values) implements Action {}

  /** Lists a page of fields. */
  record Scan(long cursor, int count) implements Action {}

  /** The commands that have no arguments but fields. */
  enum Simple implements Action {
    READ,
    DELETE
  }

  /** Parses a command that is about a hash and has a valid number of words. */
  static HashRequest parse(Verb verb, RedisCommand command) throws RefusedCommandException {
    RedisKey key = RedisKeyRequest.key(command);
    return switch (verb) {
      case HINCRBY ->
          new HashRequest(
              verb,
              key,
              List.of(field(command, 2)),
              new Increment(RedisKeyRequest.increment(command.text(3), Verb.HSET).count()));
      case HGET, HMGET, HEXISTS -> new HashRequest(verb, key, fields(command), Simple.READ);
      case HDEL -> new HashRequest(verb, key, fields(command), Simple.DELETE);
      case HSET, HSETNX -> new HashRequest(verb, key, List.of(), seed(command));
      case HSCAN -> new HashRequest(verb, key, List.of(), scan(command));
      default -> throw new IllegalArgumentException(verb + " is not about a hash");
    };
  }

  /** Returns how many numbers the command takes. */
  int count() {
    return action instanceof Increment(int count) ? count : 0;
  }

  /** Identifies the field that the command increments. */
  List<String> lane() {
    return List.of(key.identity(), fields.getFirst());
  }

  private static List<String> fields(RedisCommand command) throws RefusedCommandException {
    if (command.size() - 2 > SeriesCommand.SERIES_MAX) {
      throw new RefusedCommandException(
          "ERR a command can name at most %d fields; split it".formatted(SeriesCommand.SERIES_MAX));
    }
    List<String> fields = new ArrayList<>();
    for (int i = 2; i < command.size(); i++) {
      fields.add(field(command, i));
    }
    return fields;
  }

  /** Bytes that aren't UTF-8 would make different fields share a name. */
  private static String field(RedisCommand command, int index) throws RefusedCommandException {
    String field = command.text(index);
    if (field.isEmpty()
        || field.length() > SeriesCommand.NAME_LENGTH_MAX
        || !Arrays.equals(field.getBytes(StandardCharsets.UTF_8), command.bytes(index))) {
      throw new RefusedCommandException(
          "ERR a field must be UTF-8 text of 1 to %d characters; encode other bytes, for example in hex"
              .formatted(SeriesCommand.NAME_LENGTH_MAX));
    }
    return field;
  }

  /** As in Redis, the last value of a repeated field counts. */
  private static Seed seed(RedisCommand command) throws RefusedCommandException {
    Map<String, SeriesCommand.Last> values = new LinkedHashMap<>();
    for (int i = 2; i < command.size(); i += 2) {
      String field = field(command, i);
      values.put(field, new SeriesCommand.Last(field, RedisKeyRequest.last(command.text(i + 1))));
    }
    return new Seed(List.copyOf(values.values()));
  }

  private static Scan scan(RedisCommand command) throws RefusedCommandException {
    OptionalLong cursor = DecimalText.parse(command.text(2));
    if (cursor.isEmpty()) {
      throw new RefusedCommandException("ERR invalid cursor");
    }
    long count = SCAN_COUNT_DEFAULT;
    for (int i = 3; i < command.size(); i += 2) {
      boolean hasValue = i + 1 < command.size();
      if (hasValue && command.wordEquals(i, "COUNT")) {
        count = RedisKeyRequest.integer(command.text(i + 1));
      } else if (!(command.wordEquals(i, "MATCH") && command.wordEquals(i + 1, "*"))) {
        throw new RefusedCommandException(
            "ERR syntax error: HSCAN takes COUNT, and no pattern; filter the fields in the client");
      }
      if (count < 1) {
        throw new RefusedCommandException("ERR syntax error");
      }
    }
    return new Scan(cursor.getAsLong(), (int) Math.min(count, LineService.PAGE_MAX));
  }
}
