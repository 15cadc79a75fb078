package io.tidemark.simulation;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.core.window.WindowCommand;
import io.tidemark.core.window.WindowOutcome;
import io.tidemark.core.window.WindowOwner;
import org.jspecify.annotations.Nullable;

/**
 * Requests consecutive windows on one time line by compare-and-set. A request with an unknown
 * outcome is retried unchanged, with the same nonce, until it gets a reply.
 */
final class WindowExtension {

  private record Request(WindowCommand.ExtendWindow command, HeldSince since, long nonce) {}

  private final IssuingProcess process;
  private final WindowOwner owner;
  private final WindowStamper stamper;
  private final Runnable onLost;
  private long grantedEndMillis;
  private @Nullable Request unanswered;
  private boolean waiting;
  private boolean ended;

  /**
   * @param grantedEndMillis the end of the window already held; 0 if there is none
   * @param onLost called when the time line turns out to have another owner
   */
  WindowExtension(
      IssuingProcess process,
      WindowOwner owner,
      WindowStamper stamper,
      long grantedEndMillis,
      Runnable onLost) {
    this.process = process;
    this.owner = owner;
    this.stamper = stamper;
    this.grantedEndMillis = grantedEndMillis;
    this.onLost = onLost;
  }

  void extend() {
    if (waiting) {
      return;
    }
    Request repeated = unanswered;
    if (repeated != null) {
      propose(repeated);
      return;
    }
    long endMillis = process.windowEndWanted(stamper.windows() == 0 ? grantedEndMillis : 0);
    if (endMillis <= grantedEndMillis) {
      return;
    }
    Request first =
        new Request(
            TestCommands.extendWindow(owner, grantedEndMillis, endMillis),
            process.holdingFromNow(),
            process.proposer().nextNonce());
    unanswered = first;
    propose(first);
  }

  private void propose(Request request) {
    waiting = true;
    process.proposer().propose(request.command(), request.nonce(), callback(request));
  }

  /** Stops accepting windows, including one that was already requested. */
  void end() {
    ended = true;
  }

  private OutcomeCallback callback(Request request) {
    return OutcomeCallback.of(outcome -> decided(request, outcome), () -> waiting = false);
  }

  private void decided(Request request, Outcome outcome) {
    if (ended) {
      return;
    }
    waiting = false;
    unanswered = null;
    switch (outcome) {
      case WindowOutcome.WindowExtended(TimeWindow window) -> {
        grantedEndMillis = window.endMillis();
        stamper.hold(window, request.since());
      }
      case Outcome.Rejected rejected
          when rejected.reason() == RejectionReason.CLOCK_OUT_OF_BOUNDS -> {}
      // An earlier copy may have been granted.
      case Outcome.Rejected rejected when rejected.reason() == RejectionReason.TIME_HELD ->
          unanswered = request;
      default -> onLost.run();
    }
  }
}
