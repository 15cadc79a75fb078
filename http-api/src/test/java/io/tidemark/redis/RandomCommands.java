package io.tidemark.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Generates what one connection sends. A text has one character for each byte. */
final class RandomCommands {

  /** Stands for the connection's name among the keys that a command uses. */
  static final String CLIENT_NAME = "client name";

  /**
   * A command with one reply, unless the connection closes.
   *
   * @param keys what it reads or changes
   * @param ordinary whether a node has no reason to refuse it if Redis doesn't
   * @param queued for {@code EXEC}, the commands of its transaction
   * @param verb empty unless it was made from a template
   */
  record Command(
      String sent, List<String> keys, boolean ordinary, List<Command> queued, String verb) {
    Command(String sent, List<String> keys, boolean ordinary, List<Command> queued) {
      this(sent, keys, ordinary, queued, "");
    }
  }

  /** The fields that {@code F} stands for. */
  static final List<String> FIELDS = List.of("a", "A", "a b\n", "\303\251");

  // In the templates, K is any key, and E the one that may get an expiry time, unlike P. N is a
  // small number, H is higher than every counter, and X is an odd argument. M is the hash, and
  // F one of its fields. Both servers have the keys a-counter and a-hash.
  private static final List<String> ORDINARY =
      templates(
          """
          INCR K; INCR K; INCR K; INCR K; INCRBY K N; INCRBY K 0; INCRBY K 10000; GET K; GET K
          SET K H; SET K N NX; SETNX K N; SET K H KEEPTTL; MSET K H; MSET K H K H; MGET K K K
          EXISTS K; EXISTS K K K; TYPE K; SETEX E 9000 H; PSETEX E 9000000 H; SET E N EX 9000 NX
          EXPIRE E 9000; PEXPIREAT E 9000000000000; EXPIRE P 9000 XX; EXPIRE P 9000 GT; TTL P
          PTTL P; EXPIRETIME P; PERSIST P; PING; PING X; ECHO X; ECHO K; SELECT 0; UNWATCH
          CLIENT SETNAME app; CLIENT SETNAME X; CLIENT GETNAME; CLIENT GETNAME X; CLIENT SETNAME
          CLIENT ID X; CONFIG GET; CONFIG GET nothing; INCR; INCR K K; MSET K; EXPIRE P 9000 X
          EXPIRE P 9223372036854775807; PEXPIRE P 9223372036854775807; EXPIRE P +5; SETEX E 05 H
          SET E H EX 9223372036854775807; SET E H EX 0; SET K H EX; SET K H NX XX
          HINCRBY M F 1; HINCRBY M F 1; HINCRBY M F N; HINCRBY M F 0; HINCRBY M F 10000; HGET M F
          HMGET M F F F; HEXISTS M F; HSET M F H; HSET M F H F H F H; HSETNX M F N; HDEL M F F
          HSCAN M 0; HSCAN M 0 COUNT 50 MATCH *; HSCAN M nothing; TYPE M; EXISTS M; HSET M F H F
          HGET M; INCR a-hash; GET a-hash; SETNX a-hash N; HINCRBY a-counter F 1; HGET a-counter F
          HSET a-counter F H; HDEL a-counter F; HSCAN a-counter 0
          """);
  private static final List<String> REFUSABLE =
      templates(
          """
          SET K N; SET K N; MSET K N K H; SET K X; SETNX K X; SET K H XX; SET K H GET; SET K H X
          INCRBY K X; INCRBY K 48211; DECR K; DEL K; GETSET K N; APPEND K N; INCRBYFLOAT K N
          EVAL return 0; CLIENT LIST X; CONFIG RESETSTAT; CLUSTER SLOTS; # from the old shop
          \357\273\277SET K H; \305\277ET K H; X K
          HSET M F N; HSET M F H F N; HSET M F X; HSETNX M X N; HINCRBY M F X; HINCRBY M X 1
          HGET M X; HSCAN M 0 MATCH a; HGETALL M; HMSET M F H; MGET a-hash
          """);
  private static final List<String> ODD =
      List.of(
          "",
          "-1",
          "-0",
          "+5",
          "05",
          " 5",
          "1.5",
          "1e3",
          "10001",
          "9223372036854775808",
          "a b",
          "\"",
          "'",
          "\\",
          "\r\n",
          "\0",
          "\377",
          "\331\245");
  private static final List<String> KEY_ENDINGS =
      List.of(":a", ":A", ".a", "/a", " a", "\"", "'", "\\n", "\n", "\0", "\303\251", "\t\b\007");
  private static final List<String> NOISE =
      List.of(
          " ", " ", "\"", "\"", "'", "'", "\\", "\\", "\\x", "4", "f", "n", "a", "\t", "\r", "\013",
          "\f", "\240", "\377");

  private final RandomGenerator random;
  private final List<String> keys;
  private final String hash;
  private long high;
  private boolean selectedOther;

  /**
   * @param prefix makes the keys new to both servers
   */
  RandomCommands(RandomGenerator random, String prefix) {
    this.random = random;
    this.keys = Stream.generate(() -> prefix + pick(KEY_ENDINGS)).distinct().limit(3).toList();
    this.hash = prefix + "h" + pick(KEY_ENDINGS);
  }

  private static List<String> templates(String text) {
    return List.of(text.strip().split("; |\n", -1));
  }

  List<String> keys() {
    return keys;
  }

  String hash() {
    return hash;
  }

  /** Returns commands that leave the connection open, and outside of a transaction. */
  List<Command> pipeline() {
    List<Command> commands = new ArrayList<>();
    for (int left = 1 + random.nextInt(8); left > 0; left--) {
      switch (random.nextInt(24)) {
        case 0, 1, 2, 3 -> commands.addAll(transaction());
        case 4 -> commands.add(select());
        case 5 -> commands.add(reset());
        case 6 -> commands.add(command(pick("EXEC", "DISCARD", "HELLO 2", "HELLO 3", "HELLO 4")));
        case 7 ->
            commands.add(new Command(encode(List.of("GET", "")), List.of(), false, List.of()));
        case 8, 9, 10 -> commands.add(command(pick(REFUSABLE), keys, false));
        case 11 -> commands.addAll(Collections.nCopies(3, command("INCR K")));
        case 12 -> Stream.generate(() -> command("HINCRBY M F N")).limit(5).forEach(commands::add);
        default -> commands.add(command(pick(ORDINARY)));
      }
    }
    return commands;
  }

  /** Returns what precedes the end of the input. It may make a server close the connection. */
  List<Command> ending() {
    if (random.nextInt(3) == 0) {
      return pipeline();
    }
    List<Command> commands = new ArrayList<>();
    switch (random.nextInt(8)) {
      case 0 -> commands.add(command("QUIT"));
      case 1 -> commands.add(raw(pick("POST / HTTP/1.1\r\n", "hOsT: localhost\r\n"), false));
      case 2 ->
          commands.add(
              raw(
                  pick("*-1\r\n", "*01\r\n", "*x\r\n", "*1\r\n:1\r\n", "*1\r\n$04\r\n", "a\0b\n"),
                  false));
      case 3 -> {
        Command whole = command("SET K H");
        int length = whole.sent().stripTrailing().length();
        String cut = whole.sent().substring(0, length - random.nextInt(4));
        commands.add(new Command(cut, List.of(), false, List.of()));
        return commands;
      }
      default -> Stream.generate(this::noisyLine).limit(4).forEach(commands::add);
    }
    commands.add(command("SET K H"));
    return commands;
  }

  private Command noisyLine() {
    String noise = Stream.generate(() -> pick(NOISE)).limit(random.nextInt(7)).collect(joining());
    String quote = pick("", "\"", "\"", "'");
    return raw("ECHO " + quote + noise + quote + "\r\n", true);
  }

  private static Command raw(String text, boolean ordinary) {
    return new Command(text, List.of(), ordinary, List.of());
  }

  private Command select() {
    selectedOther = true;
    return command("SELECT " + pick("2", "15", "99", "X", "00"), keys, false);
  }

  private Command reset() {
    selectedOther = false;
    return command(pick("SELECT 0", "RESET"));
  }

  private List<Command> transaction() {
    List<Command> commands = new ArrayList<>();
    boolean watching = random.nextInt(10) == 0;
    if (watching) {
      commands.add(command("WATCH K"));
    }
    commands.add(command("MULTI"));
    List<String> used = random.nextInt(5) == 0 ? keys : List.of(pick(keys));
    boolean onHash = random.nextInt(4) == 0;
    List<Command> queued = new ArrayList<>();
    for (int left = random.nextInt(watching ? 1 : 0, 5); left > 0; left--) {
      switch (random.nextInt(20)) {
        case 0 -> queued.add(select());
        case 1 -> queued.add(command(pick(REFUSABLE), used, false));
        case 2 -> commands.add(command(pick("MULTI", "WATCH K")));
        case 3, 4, 5, 6, 7 -> queued.add(command(pick(ORDINARY), used, false));
        default ->
            queued.add(
                command(
                    onHash
                        ? "HINCRBY M F N"
                        : pick(
                            "INCR K", "INCRBY K N", "INCRBY K 0", "GET K", "EXISTS K", "SETNX K N"),
                    used,
                    false));
      }
    }
    commands.addAll(queued);
    List<String> all = queued.stream().flatMap(each -> each.keys().stream()).toList();
    commands.add(
        random.nextInt(8) == 0
            ? command(pick("DISCARD", "RESET", "EXEC now"))
            : new Command(encode(List.of("EXEC")), all, false, queued));
    return commands;
  }

  private Command command(String template) {
    return command(template, keys, !selectedOther);
  }

  private Command command(String template, List<String> choice, boolean ordinary) {
    List<String> words = new ArrayList<>();
    for (String word : template.split(" ", -1)) {
      words.add(
          switch (word) {
            case "K" -> pick(choice);
            case "E" -> keys.getFirst();
            case "P" -> keys.getLast();
            case "M" -> hash;
            case "F" -> pick(FIELDS);
            case "N" -> Integer.toString(random.nextInt(6));
            case "H" -> Long.toString(high += 10_000_000);
            case "X" -> pick(ODD);
            default -> random.nextInt(4) == 0 ? lowerCase(word) : word;
          });
    }
    List<String> used =
        template.startsWith("CLIENT")
            ? List.of(CLIENT_NAME)
            : words.stream().filter(word -> keys.contains(word) || word.equals(hash)).toList();
    return new Command(encode(words), used, ordinary, List.of(), template.split(" ", 2)[0]);
  }

  private static String lowerCase(String word) {
    return word.matches("[A-Z]+") ? word.toLowerCase(Locale.ROOT) : word;
  }

  private String encode(List<String> words) {
    String empty = random.nextInt(20) == 0 ? pick("\r\n", "\n", " \t\r\n", "*0\r\n") : "";
    if (random.nextBoolean()) {
      return empty + new String(CommandReaderTest.array(words), ISO_8859_1);
    }
    return words.stream()
        .map(this::inline)
        .collect(joining(pick(" ", " ", "\t", "  "), empty, pick("\r\n", "\n", " \r\n")));
  }

  private String inline(String word) {
    int bare = (int) word.chars().takeWhile(c -> c > ' ' && c != '"' && c != '\'').count();
    if (bare == word.length() && bare > 0 && random.nextInt(3) > 0) {
      return word;
    }
    int opening = random.nextInt(4) == 0 ? random.nextInt(bare + 1) : 0;
    String rest = word.substring(opening);
    String quoted =
        rest.matches("[^\0\n\\\\]*") && random.nextBoolean()
            ? "'" + rest.replace("'", "\\'") + "'"
            : rest.chars().mapToObj(this::escaped).collect(joining("", "\"", "\""));
    return word.substring(0, opening) + quoted;
  }

  private String escaped(int c) {
    int named = "\n\r\t\b\007\"\\".indexOf(c);
    if (c == 0 || random.nextInt(8) == 0) {
      return (random.nextBoolean() ? "\\x%02x" : "\\x%02X").formatted(c);
    }
    return named < 0 ? Character.toString(c) : "\\" + "nrtba\"\\".charAt(named);
  }

  private String pick(String... choices) {
    return pick(List.of(choices));
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
