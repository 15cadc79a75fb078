package io.tidemark.jepsen.run;

import java.util.Locale;

/** Whether and when a run's cluster is encrypted. If it is, its keys are rotated constantly. */
public enum Encryption {
  OFF,
  /** From its first log entry. */
  FOUNDED,
  /** It forms in clear, and encryption is enabled under load and faults. */
  MIDWAY;

  /** Returns the value of {@code --encryption}. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
