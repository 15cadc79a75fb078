package io.tidemark.redis;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The supported commands, with their minimum and maximum number of words, including the name. */
enum Verb {
  INCR(2, 2),
  INCRBY(3, 3),
  GET(2, 2),
  SET(3, CommandReader.WORDS_MAX),
  MGET(2, CommandReader.WORDS_MAX),
  MSET(3, CommandReader.WORDS_MAX),
  SETNX(3, 3),
  SETEX(4, 4),
  PSETEX(4, 4),
  EXISTS(2, CommandReader.WORDS_MAX),
  TYPE(2, 2),
  EXPIRE(3, CommandReader.WORDS_MAX),
  PEXPIRE(3, CommandReader.WORDS_MAX),
  EXPIREAT(3, CommandReader.WORDS_MAX),
  PEXPIREAT(3, CommandReader.WORDS_MAX),
  PERSIST(2, 2),
  TTL(2, 2),
  PTTL(2, 2),
  EXPIRETIME(2, 2),
  PEXPIRETIME(2, 2),
  HINCRBY(4, 4),
  HGET(3, 3),
  HMGET(3, CommandReader.WORDS_MAX),
  HEXISTS(3, 3),
  HSET(4, CommandReader.WORDS_MAX),
  HSETNX(4, 4),
  HDEL(3, CommandReader.WORDS_MAX),
  HSCAN(3, CommandReader.WORDS_MAX),
  MULTI(1, 1),
  EXEC(1, 1),
  DISCARD(1, 1),
  WATCH(2, CommandReader.WORDS_MAX),
  UNWATCH(1, 1),
  AUTH(2, 3),
  HELLO(1, CommandReader.WORDS_MAX),
  PING(1, 2),
  ECHO(2, 2),
  CLIENT(2, CommandReader.WORDS_MAX),
  SELECT(2, 2),
  INFO(1, CommandReader.WORDS_MAX),
  COMMAND(1, CommandReader.WORDS_MAX),
  CONFIG(2, CommandReader.WORDS_MAX),
  RESET(1, 1),
  QUIT(1, CommandReader.WORDS_MAX);

  private static final Map<String, Verb> BY_NAME =
      Arrays.stream(values())
          .collect(Collectors.toUnmodifiableMap(Verb::name, Function.identity()));

  private static final String NO_DECREMENT = "numbers only rise: INCR and INCRBY give them";
  private static final String LIST = "run: tidemark namespace list";
  private static final String FIELDS =
      "a hash can have millions of fields: page through them with HSCAN";
  private static final String DELETE =
      "a counter never starts again: raise it with SET, or use a new key; to retire it, run:"
          + " tidemark namespace delete NAME";
  private static final String NO_CLUSTER =
      "this instance has cluster support disabled: connect to any node as to a single server";
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  /** Advice for some unsupported commands. */
  private static final Map<String, String> ADVICE =
      Map.ofEntries(
          Map.entry("DECR", NO_DECREMENT),
          Map.entry("DECRBY", NO_DECREMENT),
          Map.entry("GETSET", NO_DECREMENT),
          Map.entry("GETDEL", DELETE),
          Map.entry("DEL", DELETE),
          Map.entry("UNLINK", DELETE),
          Map.entry("KEYS", LIST),
          Map.entry("HGETALL", FIELDS),
          Map.entry("HKEYS", FIELDS),
          Map.entry("HVALS", FIELDS),
          Map.entry("HLEN", FIELDS),
          Map.entry("HMSET", "send HSET, which takes the same arguments"),
          Map.entry("SCAN", LIST),
          Map.entry("CLUSTER", NO_CLUSTER),
          Map.entry("SENTINEL", "connect to any node as to a single server"));

  /**
   * Redisson repeats a script without limit if the error begins with "ERR unknown command", and
   * loads it if the error begins with "NOSCRIPT".
   */
  private static final Set<String> SCRIPTING =
      Set.of("EVAL", "EVAL_RO", "EVALSHA", "EVALSHA_RO", "SCRIPT", "FCALL", "FCALL_RO", "FUNCTION");

  private static final int NAME_LENGTH_MAX = 64;

  private final int wordsMin;
  private final int wordsMax;

  Verb(int wordsMin, int wordsMax) {
    this.wordsMin = wordsMin;
    this.wordsMax = wordsMax;
  }

  /** Returns the command with an upper-case name, or null if it is not supported. */
  static @Nullable Verb named(String name) {
    return BY_NAME.get(name);
  }

  boolean takes(int words) {
    return words >= wordsMin
        && words <= wordsMax
        && (this != MSET || words % 2 == 1)
        && (this != HSET || words % 2 == 0);
  }

  /** Returns whether the command is allowed before authentication. */
  boolean isAllowedBeforeAuth() {
    return this == AUTH || this == HELLO || this == RESET || this == QUIT;
  }

  /** Returns whether the first argument is a key that the command reads or changes. */
  boolean isKeyCommand() {
    return switch (this) {
      case INCR, INCRBY, GET, SET, SETNX, SETEX, PSETEX, EXISTS, TYPE -> true;
      case MGET, MSET -> true;
      case EXPIRE, PEXPIRE, EXPIREAT, PEXPIREAT, PERSIST -> true;
      case TTL, PTTL, EXPIRETIME, PEXPIRETIME -> true;
      default -> false;
    };
  }

  /** Returns whether the first argument is a hash. */
  boolean isHashCommand() {
    return switch (this) {
      case HINCRBY, HGET, HMGET, HEXISTS, HSET, HSETNX, HDEL, HSCAN -> true;
      default -> false;
    };
  }

  /** Returns whether the command creates or raises one key. */
  boolean isSet() {
    return this == SET || this == SETNX || this == SETEX || this == PSETEX;
  }

  /** Returns whether a command of this many words runs {@linkplain KeyByKey key by key}. */
  boolean runsKeyByKey(int words) {
    return this == MGET || this == MSET || (this == EXISTS && words > 2);
  }

  /**
   * Returns whether a command's name shows that the connection speaks HTTP. A web page can make a
   * browser send a request whose body has commands, but one of these lines always precedes it.
   */
  static boolean isHttp(String name) {
    return name.equals("POST") || name.equals("HOST:");
  }

  /** Returns the error for an unsupported command. Clients match on its first words. */
  static String unknown(String name) {
    if (SCRIPTING.contains(name)) {
      return "ERR scripts are not supported; send INCR and EXPIRE as commands, or between MULTI and"
          + " EXEC";
    }
    String shown = name.substring(0, Math.min(name.length(), NAME_LENGTH_MAX));
    String advice =
        name.startsWith(BYTE_ORDER_MARK)
            ? "it begins with a byte order mark: save the file without one"
            : ADVICE.getOrDefault(
                name,
                "Tidemark only gives out numbers here: INCR, INCRBY, HINCRBY, GET, and SET key"
                    + " value NX");
    return "ERR unknown command '%s'; %s".formatted(shown, advice);
  }

  /** Returns the error for a wrong number of arguments. */
  String arityError() {
    return "ERR wrong number of arguments for '%s' command"
        .formatted(name().toLowerCase(Locale.ROOT));
  }
}
