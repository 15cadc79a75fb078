package io.tidemark.core;

import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.Reply;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineRules;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceName;
import java.util.List;

/**
 * The real core plus a composite command: a reservation that is granted only together with one from
 * a second namespace, like a document that takes two numbers. It can be rejected after the first
 * range has been written.
 */
public final class CompositeCommands {

  private static final String AND = "and ";

  private CompositeCommands() {}

  /** The request id that makes a reservation also take the same count from another namespace. */
  public static String and(NamespaceName second) {
    return AND + second;
  }

  /** Whether the reservation takes from two namespaces. */
  public static boolean isComposed(Envelope envelope) {
    return envelope.command() instanceof LineCommand.ReserveRange
        && envelope.requestId().startsWith(AND);
  }

  /** As {@link ReplicatedState#apply}. */
  public static List<Reply> apply(Tables tables, LogPosition position, Entry entry) {
    return ReplicatedState.apply(tables, position, entry, CompositeCommands::decide);
  }

  /** Like {@link #apply}, but doesn't roll back the writes of a rejected command. */
  public static List<Reply> applyWithoutUndo(Tables tables, LogPosition position, Entry entry) {
    return ReplicatedState.apply(
        tables,
        position,
        entry,
        (transition, envelope) -> {
          Outcome outcome = decide(transition, envelope);
          if (outcome instanceof Rejected) {
            transition.commit();
          }
          return outcome;
        });
  }

  private static Outcome decide(Transition transition, Envelope envelope) {
    Outcome first = Dispatcher.decide(transition, envelope);
    if (first instanceof Rejected
        || !isComposed(envelope)
        || !(envelope.command() instanceof LineCommand.ReserveRange command)) {
      return first;
    }
    NamespaceName name = new NamespaceName(envelope.requestId().substring(AND.length()));
    NamespaceRecord second = NamespaceRules.live(transition, envelope.tenant(), name);
    Outcome also =
        LineRules.reserve(
            transition,
            envelope,
            TestCommands.reserveRange(
                name,
                second == null ? 1 : second.generation(),
                command.label(),
                command.countMin(),
                command.countWanted()));
    return also instanceof Rejected ? also : first;
  }
}
