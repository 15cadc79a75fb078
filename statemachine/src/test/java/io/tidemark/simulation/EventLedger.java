package io.tidemark.simulation;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Reply;
import io.tidemark.core.event.EventChain;
import io.tidemark.core.event.EventRecord;
import io.tidemark.core.lease.LeaseOutcome;
import io.tidemark.core.state.EventHead;
import io.tidemark.core.transaction.TransactionOutcome;
import io.tidemark.core.transaction.TransactionState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks the events that the core emits for changes. */
final class EventLedger {

  private static final Pattern LINE =
      Pattern.compile(
          "\\{\"id\":\"[^\"]*-(\\d+)\",\"prev\":\"(\\w{64})\".*\"action\":\"([a-z_.]+)\".*");

  private EventHead last = EventHead.NOTHING;

  /** A restored cluster continues the events of its backup. */
  void beginAt(EventHead head) {
    last = head;
  }

  /** Checks that the events of an entry describe what its commands did, in order. */
  void checkChain(List<Reply> replies, SimulatedStore after) {
    EventHead head = EventHead.of(after);
    List<String> reported = new ArrayList<>();
    String hash = last.hash();
    for (long number = last.next(); number < head.next(); number++) {
      EventRecord event = after.table(EventRecord.TABLE).get(number);
      Matcher line = LINE.matcher(event == null ? "" : event.line());
      if (event == null
          || !line.matches()
          || !line.group(1).equals(Long.toString(number))
          || !line.group(2).equals(hash)) {
        throw new InvariantViolation(
            Invariant.EVERY_CHANGE_TOLD, "event %d is %s, after %s".formatted(number, event, hash));
      }
      hash = EventChain.hash(event.line());
      reported.add(line.group(3));
    }
    List<String> done =
        replies.stream().flatMap(reply -> action(reply.outcome()).stream()).toList();
    reported.removeIf(action -> !EXPECTED.matcher(action).matches());
    if (!hash.equals(head.hash()) || (knowsEvents(after) && !reported.equals(done))) {
      throw new InvariantViolation(
          Invariant.EVERY_CHANGE_TOLD,
          "the changes were %s, but the events report %s".formatted(done, reported));
    }
    last = head;
  }

  private static boolean knowsEvents(SimulatedStore after) {
    return after.cluster().featureLevel() >= EventRecord.TABLE.featureLevel();
  }

  /** The actions that {@link #action} can return. */
  private static final Pattern EXPECTED =
      Pattern.compile("lease\\.acquired|transaction\\.(?!expired).*");

  private static Optional<String> action(Outcome outcome) {
    return switch (outcome) {
      case LeaseOutcome.Leased leased when !leased.renewed() -> Optional.of("lease.acquired");
      case TransactionOutcome.TransactionStored stored when !stored.replayed() -> {
        TransactionState state = stored.transaction().state();
        yield Optional.of(
            "transaction."
                + (state == TransactionState.OPEN
                    ? "opened"
                    : state.name().toLowerCase(Locale.ROOT)));
      }
      default -> Optional.empty();
    };
  }
}
