package io.tidemark.redis;

import io.netty.util.AsciiString;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A parsed command: its name followed by its arguments. */
final class RedisCommand {

  private final List<byte[]> words;

  /**
   * Creates a command.
   *
   * @param words at least one
   */
  RedisCommand(List<byte[]> words) {
    this.words = List.copyOf(words);
  }

  /** Returns the command name in upper case. */
  String name() {
    return keyword(0);
  }

  /** Returns a word with its ASCII letters in upper case. No other letter becomes one of them. */
  String keyword(int index) {
    return new String(
        new AsciiString(bytes(index)).toUpperCase().toByteArray(), StandardCharsets.UTF_8);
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
    return new RedisCommand(chosen);
  }

  /** Returns a word decoded as UTF-8. */
  String text(int index) {
    return new String(bytes(index), StandardCharsets.UTF_8);
  }

  /** Returns whether a word exists and equals the upper-case {@code word}, ignoring case. */
  boolean wordEquals(int index, String word) {
    return index < size() && keyword(index).equals(word);
  }
}
