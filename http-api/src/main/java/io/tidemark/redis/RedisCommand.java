package io.tidemark.redis;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A parsed command: its name followed by its arguments. */
final class RedisCommand {

  private final List<byte[]> words;
  private final boolean inline;

  /**
   * Creates a command.
   *
   * @param words at least one
   * @param inline whether it arrived as a plain line, from a person or a client of another protocol
   */
  RedisCommand(List<byte[]> words, boolean inline) {
    this.words = List.copyOf(words);
    this.inline = inline;
  }

  boolean isInline() {
    return inline;
  }

  /** Returns the command name in upper case. */
  String name() {
    return text(0).toUpperCase(Locale.ROOT);
  }

  /** Returns the number of words, including the name. */
  int size() {
    return words.size();
  }

  /** Returns a word; the name is at index 0. */
  byte[] bytes(int index) {
    return words.get(index);
  }

  /** Returns the same command with only {@code count} arguments, from the word at an index on. */
  RedisCommand withArguments(int index, int count) {
    List<byte[]> chosen = new ArrayList<>(words.subList(index, index + count));
    chosen.addFirst(words.getFirst());
    return new RedisCommand(chosen, inline);
  }

  /** Returns a word decoded as UTF-8. */
  String text(int index) {
    return new String(bytes(index), StandardCharsets.UTF_8);
  }

  /** Returns whether a word exists and equals {@code word}, ignoring case. */
  boolean wordEquals(int index, String word) {
    return index < size() && text(index).equalsIgnoreCase(word);
  }
}
