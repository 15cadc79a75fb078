package io.tidemark.node.config;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The TLS mode of the Raft port. The modes are ordered for migrating a running cluster from
 * plaintext to TLS: members at most one step apart can communicate, so each step is one rolling
 * restart.
 */
public enum PeerTlsMode {
  /** Plaintext only. */
  OFF(0),
  /** Accepts both, and connects in plaintext. */
  ACCEPT(1),
  /** Accepts both, and connects with TLS. */
  PREFER(2),
  /** TLS only. */
  REQUIRED(3);

  /** The position in the migration order. */
  private final int step;

  PeerTlsMode(int step) {
    this.step = step;
  }

  /**
   * Parses a mode.
   *
   * @throws IllegalArgumentException if the text is not a mode
   */
  public static PeerTlsMode parse(String text) {
    for (PeerTlsMode mode : values()) {
      if (mode.toString().equals(text)) {
        return mode;
      }
    }
    throw new IllegalArgumentException(
        "'%s' is none of %s"
            .formatted(
                text,
                Arrays.stream(values())
                    .map(PeerTlsMode::toString)
                    .collect(Collectors.joining(", "))));
  }

  /** Returns whether a node accepts TLS connections. */
  public boolean acceptsTls() {
    return this != OFF;
  }

  /** Returns whether a node accepts plaintext connections. */
  public boolean acceptsPlaintext() {
    return this != REQUIRED;
  }

  /** Returns whether a node connects to its peers with TLS. */
  public boolean connectsWithTls() {
    return this == PREFER || this == REQUIRED;
  }

  /** Returns whether nodes with this mode and the other one can connect to each other. */
  public boolean isCompatibleWith(PeerTlsMode other) {
    return Math.abs(step - other.step) <= 1;
  }

  /** Returns the next mode in the direction of the other one. */
  public PeerTlsMode towards(PeerTlsMode other) {
    return values()[step + Integer.signum(other.step - step)];
  }

  /** Returns the spelling used in settings and responses. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
