package io.tidemark.simulation;

import io.tidemark.core.command.Command;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.series.SeriesCommand;
import io.tidemark.core.series.TestSeries;
import io.tidemark.core.value.Precondition;
import java.util.List;

/**
 * Takes from, seeds, raises and deletes a few unprinted series, and retries with the same nonce.
 */
final class SeriesWorkload {

  static final List<String> NAMES = List.of("a", "b", "c");

  private static final int RETRIES_MAX = 2;

  /** Low enough for a raised series to run out, which rolls back the rest of its command. */
  private static final long VALUE_MAX = 60;

  private final Chance chance;

  SeriesWorkload(Chance chance) {
    this.chance = chance;
  }

  static Command create() {
    return TestSeries.put(TestSeries.rule(1, 1, VALUE_MAX));
  }

  void operate(IssuingProcess process) {
    if (process.namespace(TestSeries.CHATS) == null) {
      propose(process, create(), process.proposer().nextNonce(), 0);
    }
    for (int commands = chance.between(1, 3); commands > 0; commands--) {
      propose(process, command(), process.proposer().nextNonce(), RETRIES_MAX);
    }
  }

  private Command command() {
    String name = chance.oneOf(NAMES);
    return switch (chance.between(0, 15)) {
      case 0, 1, 2, 3 -> TestSeries.take(chance.between(1, 2), name);
      case 4, 5, 6 -> TestSeries.take(name, chance.oneOf(NAMES), chance.oneOf(NAMES));
      case 7, 8, 9 ->
          TestSeries.byKey("chat " + name + chance.between(1, 2), TestSeries.take(name));
      case 10, 11 -> TestSeries.delete(name, chance.oneOf(NAMES));
      case 12, 13 ->
          TestSeries.seed(
              name,
              chance.between(0L, 20L),
              chance.oneOf(List.of(SeriesCommand.IfPresent.values())));
      case 14 -> TestSeries.raise(name, chance.oneOf(List.of(10L, 30L, VALUE_MAX)));
      default -> new NamespaceCommand.DeleteNamespace(TestSeries.CHATS, Precondition.none());
    };
  }

  private static void propose(IssuingProcess process, Command command, long nonce, int retries) {
    Runnable retry =
        () -> {
          if (retries > 0) {
            propose(process, command, nonce, retries - 1);
          }
        };
    process.proposer().propose(command, nonce, OutcomeCallback.of(_ -> {}, retry));
  }
}
