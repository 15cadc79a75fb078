package io.tidemark.node.random;

import io.tidemark.core.value.NamespaceName;
import java.util.HashMap;
import java.util.Map;

/**
 * The counters behind Redis keys, and the last number of each spelling.
 *
 * <ol>
 *   <li>A namespace that a spelling has created serves no other spelling.
 *   <li>The numbers of a spelling only grow, through deletions, upgrades and restores.
 * </ol>
 *
 * <p>A restore needs no handling. A namespace that it loses is noted again when it is recreated,
 * and begins above the bound, because all these counters have the same start.
 */
final class Spellings {
  private final Map<NamespaceName, String> creators = new HashMap<>();
  private final Map<String, Long> lastNumbers = new HashMap<>();

  void createdBy(NamespaceName name, String spelling) {
    creators.put(name, spelling);
  }

  /** Notes a namespace that was created over HTTP, or before the upgrade. */
  void createdForAll(NamespaceName name) {
    creators.remove(name);
  }

  void incremented(String spelling, NamespaceName name, long number) {
    String creator = creators.getOrDefault(name, spelling);
    if (!creator.equals(spelling)) {
      throw new Violation(
          "two spellings never share a counter",
          "%s used %s, which %s has created".formatted(spelling, name, creator));
    }
    Long last = lastNumbers.put(spelling, number);
    if (last != null && number <= last) {
      throw new Violation(
          "a key never restarts",
          "%s got %d from %s after %d".formatted(spelling, number, name, last));
    }
  }
}
