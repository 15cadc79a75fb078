package io.tidemark.jepsen.checker;

import io.tidemark.jepsen.history.Operation;

/**
 * Checks a history. It observes each operation once, in order, and then returns a verdict. Not
 * thread-safe.
 */
public interface Checker {

  /** Returns the checker's name, such as {@code unique}. */
  String name();

  /** Processes the next operation. */
  void observe(Operation operation);

  /** Returns the verdict on all observed operations. */
  Verdict verdict();
}
