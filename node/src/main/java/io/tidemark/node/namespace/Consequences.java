package io.tidemark.node.namespace;

import java.util.List;

/**
 * What a person should confirm before a change is made.
 *
 * @param irreversible what no later change can undo
 * @param removedSafeguards what is no longer held back
 */
public record Consequences(List<String> irreversible, List<String> removedSafeguards) {
  public static final Consequences NONE = new Consequences(List.of(), List.of());
}
