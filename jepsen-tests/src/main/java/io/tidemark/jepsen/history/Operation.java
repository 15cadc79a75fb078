package io.tidemark.jepsen.history;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * One line of a history: an invocation or its completion.
 *
 * @param index place in the history, from 0
 * @param nanos since the history's start, on one monotonic clock
 * @param process the single-threaded client that sent the request; a client whose operation ended
 *     as {@link Type#INFO} continues under a new number. {@link #NEMESIS} for faults
 * @param f the function, such as {@code generate}
 * @param node the target node; null if the operation concerns none or all
 * @param value the arguments, or the result
 * @param error why it failed or is not known; null otherwise
 */
public record Operation(
    long index,
    long nanos,
    int process,
    Type type,
    String f,
    @Nullable String node,
    JsonNode value,
    @Nullable String error) {

  /** The process number of the nemesis. */
  public static final int NEMESIS = -1;

  /** Begins the names of issuers, and of no other nodes. */
  public static final String ISSUER_PREFIX = "i";

  /** The type of a history line. */
  public enum Type {
    /** The operation begins. */
    INVOKE,
    /** It took effect. */
    OK,
    /** It definitely had no effect. */
    FAIL,
    /** The outcome is unknown: it may have taken effect, or may do so later. */
    INFO;

    /** Returns the name that Jepsen uses. */
    public String word() {
      return name().toLowerCase(java.util.Locale.ROOT);
    }
  }

  /** Whether a client did it, and not the nemesis. */
  public boolean isOfClient() {
    return process != NEMESIS;
  }

  /** Milliseconds since the start. */
  public double millis() {
    return nanos / 1e6;
  }
}
