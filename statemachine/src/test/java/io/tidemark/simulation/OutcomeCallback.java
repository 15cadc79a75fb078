package io.tidemark.simulation;

import io.tidemark.core.command.Outcome;
import java.util.function.Consumer;

/** Called when the outcome of a command is known, or when the process gives up waiting for it. */
interface OutcomeCallback {

  /** Ignores the outcome. */
  OutcomeCallback IGNORED = of(outcome -> {});

  void decided(Outcome outcome);

  /** It is unknown whether the command was or will be applied. */
  void unknown();

  /** Returns a callback that ignores unknown outcomes. */
  static OutcomeCallback of(Consumer<Outcome> onOutcome) {
    return of(onOutcome, () -> {});
  }

  static OutcomeCallback of(Consumer<Outcome> onOutcome, Runnable onUnknown) {
    return new OutcomeCallback() {
      @Override
      public void decided(Outcome outcome) {
        onOutcome.accept(outcome);
      }

      @Override
      public void unknown() {
        onUnknown.run();
      }
    };
  }
}
