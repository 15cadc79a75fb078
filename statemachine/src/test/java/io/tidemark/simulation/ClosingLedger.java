package io.tidemark.simulation;

import io.tidemark.core.command.Command;
import io.tidemark.core.namespace.Closing;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.RequestHash;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/** Checks that closed books stay as they are, until a command reopens them. */
final class ClosingLedger {
  private record Ref(RegisterNamespace namespace, RequestHash hash) {}

  private final Coverage coverage;
  private final Map<RegisterNamespace, String> closed = new EnumMap<>(RegisterNamespace.class);
  private final Map<Ref, String> days = new HashMap<>();

  ClosingLedger(Coverage coverage) {
    this.coverage = coverage;
  }

  void put(RegisterNamespace namespace, Command command, NamespaceRecord stored) {
    Closing asked = ((NamespaceCommand.PutNamespace) command).rule().closing();
    String before = closed.getOrDefault(namespace, "");
    String after =
        asked.equals(Closing.NONE) ? before : asked.equals(Closing.REOPEN) ? "" : asked.through();
    if (!after.equals(stored.rule().closing().through())) {
      throw new InvariantViolation(
          Invariant.CLOSED_BOOKS_UNCHANGED,
          "%s is not closed through '%s'".formatted(stored, after));
    }
    if (after.compareTo(before) < 0) {
      coverage.saw(Happening.BOOKS_REOPENED);
    }
    closed.put(namespace, after);
  }

  void added(
      RegisterNamespace namespace, RequestHash ref, DocumentDetails details, boolean exempt) {
    days.put(new Ref(namespace, ref), details.day());
    changed(namespace, ref, exempt);
  }

  /**
   * @param exempt whether this is a retry, or an import during a hold
   */
  void changed(RegisterNamespace namespace, RequestHash ref, boolean exempt) {
    String day = days.getOrDefault(new Ref(namespace, ref), "");
    String through = closed.getOrDefault(namespace, "");
    if (!exempt && !day.isEmpty() && day.compareTo(through) <= 0) {
      throw new InvariantViolation(
          Invariant.CLOSED_BOOKS_UNCHANGED,
          "%s is closed through %s, but a document of %s changed"
              .formatted(namespace, through, day));
    }
  }
}
