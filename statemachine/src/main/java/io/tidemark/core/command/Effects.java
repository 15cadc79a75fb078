package io.tidemark.core.command;

import io.tidemark.core.value.FieldChange;
import io.tidemark.core.value.SkipCause;
import java.util.List;

/**
 * What a command did besides its outcome, for the logs and metrics of the nodes that apply it. It
 * is neither stored nor sent.
 */
public record Effects(List<FieldChange> changes, List<Skip> skips) {

  public static final Effects NONE = new Effects(List.of(), List.of());

  /** Values that will never be issued. */
  public record Skip(SkipCause cause, long values) {}

  /** Allocates nothing for the usual command, which has none. */
  public static Effects of(List<FieldChange> changes, List<Skip> skips) {
    return changes.isEmpty() && skips.isEmpty() ? NONE : new Effects(changes, skips);
  }
}
