package io.tidemark.tools.definitions;

import java.util.function.Consumer;

/** Counts finished work, and reports every thousandth item. Thread-safe. */
final class Progress {
  private static final int EVERY = 1_000;

  private final String verb;
  private final int total;
  private final Consumer<String> report;
  private int done;

  Progress(String verb, int total, Consumer<String> report) {
    this.verb = verb;
    this.total = total;
    this.report = report;
  }

  synchronized void advance() {
    if (++done % EVERY == 0) {
      report.accept("%s %d of %d".formatted(verb, done, total));
    }
  }

  synchronized int done() {
    return done;
  }
}
