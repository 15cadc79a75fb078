package io.tidemark.redis;

import io.tidemark.core.NamespaceName;
import io.tidemark.node.service.Answer;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.Problem;
import org.jspecify.annotations.Nullable;

/**
 * Numbers of one key that a connection asks for: by {@code INCR} commands in a row, which are
 * answered as one request, or by one {@code INCRBY}.
 *
 * <ol>
 *   <li>Each {@code INCR} gets a number, or an error of its own.
 *   <li>{@code INCRBY key n} gets the last of n numbers without a gap, because its caller takes
 *       those before it for his own. Numbers with a gap are burned, and others are asked for.
 * </ol>
 */
final class Increase {

  /**
   * How often numbers are asked for; those with a gap are burned, and count against the caller's
   * limits. The second time they come of a range that was reserved for as many, unless others took
   * of it.
   */
  static final int ATTEMPTS_MAX = 3;

  private final NamespaceName name;
  private final int by;
  private int commands;
  private boolean together = true;
  private int attempts;
  private Journal.@Nullable Entry entry;

  /**
   * @param by how many numbers a command asks for
   * @param commands how many there are, 1 unless each asks for one number
   */
  Increase(NamespaceName name, int by, int commands) {
    this.name = name;
    this.by = by;
    this.commands = commands;
  }

  NamespaceName name() {
    return name;
  }

  String command() {
    return by == 1 ? "INCR" : "INCRBY";
  }

  /** How many numbers to ask for next. */
  int count() {
    return together ? by * commands : by;
  }

  /** How many commands are not answered yet. */
  int commands() {
    return commands;
  }

  /** What the journal knows it by; null if nothing was written yet. */
  Journal.@Nullable Entry entry() {
    return entry;
  }

  void enter(Journal.Entry begun) {
    entry = begun;
  }

  /**
   * Takes what was asked for.
   *
   * @return why commands must be refused now; null if they got their numbers, or if more must be
   *     asked
   */
  @Nullable Problem take(Answer<IdText> answer, AnswerWriter out) {
    return switch (answer) {
      case Answer.Granted<IdText>(IdText text) -> {
        Numbers numbers = new Numbers(text);
        yield by == 1 ? writeEach(numbers, out) : writeLast(numbers, out);
      }
      case Answer.Denied<IdText>(Problem problem) -> {
        boolean fewerMayDo =
            problem.code() == Problem.Code.SEQUENCE_EXHAUSTED
                || problem.code() == Problem.Code.LIMIT_REACHED;
        if (fewerMayDo && together && commands > 1) {
          together = false;
          yield null;
        }
        yield problem;
      }
    };
  }

  /** Forgets the commands that were just refused; returns how many. */
  int refuse() {
    int refused = together ? commands : 1;
    commands -= refused;
    return refused;
  }

  private @Nullable Problem writeEach(Numbers numbers, AnswerWriter out) {
    if (!numbers.arePlain()) {
      return notPlain(name);
    }
    numbers.writeEach(out);
    commands -= together ? commands : 1;
    return null;
  }

  private @Nullable Problem writeLast(Numbers numbers, AnswerWriter out) {
    if (!numbers.arePlain()) {
      return notPlain(name);
    }
    if (numbers.areInARow()) {
      out.number(numbers.last());
      commands = 0;
      return null;
    }
    attempts++;
    return attempts < ATTEMPTS_MAX ? null : notInARow();
  }

  static Problem notInARow() {
    return Problem.unavailable(
        Problem.Code.RANGE_EXHAUSTED,
        "other nodes took numbers between those for this command; ask again, or for fewer");
  }

  /** The rule was changed between a look at it and its first ID. */
  static Problem notPlain(NamespaceName name) {
    return Problem.refused(
        Problem.Code.WRONG_KIND,
        "the rule of namespace %s was just changed, and prints no plain numbers".formatted(name));
  }
}
