package io.tidemark.redis;

import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.layout.DecimalText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.redis.keyspace.RedisKey;
import io.tidemark.redis.keyspace.SetRequest;
import java.util.HashSet;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Set;

/**
 * A command about one key, with valid arguments.
 *
 * <p>Expiry times are validated as Redis validates them, and then dropped: a key that expired would
 * start again at 1 and repeat its numbers.
 */
record RedisKeyRequest(Verb verb, RedisKey key, Action action) {

  private static final String NOT_AN_INTEGER = "ERR value is not an integer or out of range";
  private static final String FOR_LOCKS = "; for a lock, get a lease over HTTP";
  private static final Set<String> EXPIRY_OPTIONS = Set.of("EX", "PX", "EXAT", "PXAT");
  private static final Set<String> EXPIRE_CONDITIONS = Set.of("NX", "XX", "GT", "LT");

  /** The year 2286, which spares a clock. */
  private static final long NOW_MILLIS_MAX = 10_000_000_000_000L;

  /** What a command does. */
  sealed interface Action {}

  /**
   * Takes {@code count} consecutive numbers. With 0 it reads the key, and creates a missing one.
   */
  record Increment(int count) implements Action {}

  /** Creates or raises the key. */
  record Create(SetRequest set) implements Action {}

  /**
   * Sets or removes an expiry time, which has no effect.
   *
   * @param applies whether Redis returns 1 for a key that has no expiry time
   */
  record Expire(boolean applies) implements Action {}

  /** The commands that only read. */
  enum Read implements Action {
    VALUE,
    EXISTENCE,
    TYPE,
    TIME_TO_LIVE
  }

  /** Parses a command that is about a key and has a valid number of words. */
  static RedisKeyRequest parse(Verb verb, RedisCommand command) throws RefusedCommandException {
    RedisKey key = key(command);
    Action action =
        switch (verb) {
          case INCR -> new Increment(1);
          case INCRBY -> increment(command.text(2), Verb.SET);
          case GET, MGET -> Read.VALUE;
          case EXISTS -> Read.EXISTENCE;
          case TYPE -> Read.TYPE;
          case TTL, PTTL, EXPIRETIME, PEXPIRETIME -> Read.TIME_TO_LIVE;
          case SET, MSET -> set(command);
          case SETNX -> new Create(new SetRequest(last(command.text(2)), true, false));
          case SETEX, PSETEX -> {
            requirePositiveTime(verb, verb.name(), command.text(2));
            yield new Create(new SetRequest(last(command.text(3)), false, true));
          }
          case EXPIRE, PEXPIRE, EXPIREAT, PEXPIREAT -> expire(verb, command);
          case PERSIST -> new Expire(false);
          default -> throw new IllegalArgumentException(verb + " is not about a key");
        };
    return new RedisKeyRequest(verb, key, action);
  }

  static RedisKey key(RedisCommand command) throws RefusedCommandException {
    if (command.bytes(1).length == 0) {
      throw new RefusedCommandException("ERR an empty key can't name a sequence");
    }
    return new RedisKey(command.bytes(1));
  }

  NamespaceName name() {
    return key.name();
  }

  /** Returns how many numbers the command takes. */
  int count() {
    return action instanceof Increment(int count) ? count : 0;
  }

  /** Returns whether the response is the key's value from before the command. */
  boolean readsValue() {
    return action == Read.VALUE || action.equals(new Increment(0));
  }

  /** Parses an increment. The error for a large one recommends the command {@code raising}. */
  static Increment increment(String text, Verb raising) throws RefusedCommandException {
    long count = integer(text);
    if (count < 0 || count > IssueRequest.COUNT_MAX) {
      throw new RefusedCommandException(
          "ERR increment must be 0 to %d: %s"
              .formatted(
                  IssueRequest.COUNT_MAX,
                  count < 0
                      ? "numbers only rise"
                      : "to continue after %d, send %s with that value".formatted(count, raising)));
    }
    return new Increment((int) count);
  }

  private static Create set(RedisCommand command) throws RefusedCommandException {
    boolean ifAbsent = false;
    boolean keepsExpiry = false;
    boolean expiring = false;
    int next = 3;
    while (next < command.size()) {
      String option = command.keyword(next++);
      if (option.equals("NX")) {
        ifAbsent = true;
      } else if (option.equals("KEEPTTL") && !expiring) {
        keepsExpiry = true;
      } else if (EXPIRY_OPTIONS.contains(option)
          && !expiring
          && !keepsExpiry
          && next < command.size()) {
        requirePositiveTime(Verb.SET, option, command.text(next++));
        expiring = true;
      } else {
        throw new RefusedCommandException(
            "ERR syntax error: SET takes NX, and one of EX, PX, EXAT, PXAT and KEEPTTL");
      }
    }
    return new Create(new SetRequest(last(command.text(2)), ifAbsent, expiring));
  }

  static long last(String text) throws RefusedCommandException {
    OptionalLong last = DecimalText.parse(text);
    if (last.isEmpty() || last.getAsLong() >= SequenceRule.VALUE_MAX) {
      throw new RefusedCommandException(
          "%s: a key starts at 0 to %d%s"
              .formatted(NOT_AN_INTEGER, SequenceRule.VALUE_MAX - 1, FOR_LOCKS));
    }
    return last.getAsLong();
  }

  private static Expire expire(Verb verb, RedisCommand command) throws RefusedCommandException {
    Set<String> conditions = new HashSet<>();
    for (int i = 3; i < command.size(); i++) {
      conditions.add(command.keyword(i));
    }
    if (!EXPIRE_CONDITIONS.containsAll(conditions)) {
      throw new RefusedCommandException("ERR Unsupported option; use NX, XX, GT or LT");
    }
    if (conditions.contains("NX") && conditions.size() > 1) {
      throw new RefusedCommandException(
          "ERR NX and XX, GT or LT options at the same time are not compatible");
    }
    if (conditions.contains("GT") && conditions.contains("LT")) {
      throw new RefusedCommandException(
          "ERR GT and LT options at the same time are not compatible");
    }
    requireTime(verb, verb.name(), integer(command.text(2)));
    return new Expire(!conditions.contains("XX") && !conditions.contains("GT"));
  }

  private static void requirePositiveTime(Verb verb, String form, String text)
      throws RefusedCommandException {
    long time = integer(text);
    if (time <= 0) {
      throw invalidTime(verb);
    }
    requireTime(verb, form, time);
  }

  /**
   * Refuses a time that overflows as Unix milliseconds.
   *
   * @param form the command or option, which begins with P for milliseconds, and ends in AT unless
   *     the time counts from now
   */
  private static void requireTime(Verb verb, String form, long time)
      throws RefusedCommandException {
    long unitMillis = form.startsWith("P") ? 1 : 1_000;
    long baseMillis = form.endsWith("AT") ? 0 : NOW_MILLIS_MAX;
    if (time > (Long.MAX_VALUE - baseMillis) / unitMillis || time < Long.MIN_VALUE / unitMillis) {
      throw invalidTime(verb);
    }
  }

  private static RefusedCommandException invalidTime(Verb verb) {
    return new RefusedCommandException(
        "ERR invalid expire time in '%s' command".formatted(verb.name().toLowerCase(Locale.ROOT)));
  }

  /** Accepts only the shortest text of a number, so neither {@code +5} nor {@code 05}. */
  static long integer(String text) throws RefusedCommandException {
    try {
      long value = Long.parseLong(text);
      if (Long.toString(value).equals(text)) {
        return value;
      }
    } catch (NumberFormatException e) {
      // Refused below.
    }
    throw new RefusedCommandException(NOT_AN_INTEGER);
  }
}
