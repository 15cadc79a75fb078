package io.tidemark.core.series;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.line.SeriesKey;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.RequestHash;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Creates rules and commands for unprinted series in the namespace {@code chats}. */
public final class TestSeries {

  public static final NamespaceName CHATS = new NamespaceName("chats");

  public static final SequenceRule RULE = rule(1, 1, SequenceRule.VALUE_MAX);

  private TestSeries() {}

  public static SequenceRule rule(long start, long step, long max) {
    return SequenceRule.plain(
            SequenceMode.MONOTONIC, start, step, max, SequenceRule.DEFAULT.rangeSize())
        .withNumbering(new Numbering(0, false, SeriesCounter.UNPRINTED));
  }

  public static Command put(SequenceRule rule) {
    return TestCommands.putNamespace(CHATS, NamespaceRule.of(rule), Precondition.none());
  }

  public static Command take(String... series) {
    return take(1, series);
  }

  public static Command take(int count, String... series) {
    return new SeriesCommand.Take(CHATS, List.of(series), count);
  }

  public static Command seed(String series, long last, SeriesCommand.IfPresent ifPresent) {
    return new SeriesCommand.Seed(CHATS, List.of(new SeriesCommand.Last(series, last)), ifPresent);
  }

  public static Command raise(String series, long to) {
    return new SeriesCommand.Raise(CHATS, series, to);
  }

  public static Command delete(String... series) {
    return new SeriesCommand.Delete(CHATS, Stream.of(series).map(SeriesKey::hashOf).toList());
  }

  public static Command byKey(String key, Command command) {
    return new IdempotentCommand.Execute(
        RequestHash.of(List.of(key)), RequestHash.of(List.of(command.toString())), command);
  }

  /** Returns the values that a command has taken, with or without an idempotency key. */
  public static List<Long> values(Outcome outcome) {
    return outcome instanceof IdempotentOutcome.Executed executed
        ? values(executed.stored().outcome())
        : assertInstanceOf(SeriesOutcome.Taken.class, outcome, outcome::toString)
            .values()
            .boxed()
            .toList();
  }

  /** Asserts the values that a command has taken. */
  public static void assertTaken(Outcome outcome, long... expected) {
    assertEquals(LongStream.of(expected).boxed().toList(), values(outcome));
  }
}
