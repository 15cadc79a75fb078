package io.tidemark.tools.cluster.reconcile;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.config.HostPort;
import java.util.Collections;
import java.util.HashSet;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The voters that a cluster should have.
 *
 * @param voters their Raft addresses by name
 * @param removes whether other voters are removed
 */
public record WantedVoters(SortedMap<String, String> voters, boolean removes) {

  static final int VOTERS_MAX = 7;

  /**
   * @throws IllegalArgumentException if there are no voters or too many, or two share an address
   */
  public WantedVoters {
    voters = Collections.unmodifiableSortedMap(new TreeMap<>(voters));
    if (voters.isEmpty() || voters.size() > VOTERS_MAX) {
      throw new IllegalArgumentException(
          "a cluster has 1 to %d voters, not %d".formatted(VOTERS_MAX, voters.size()));
    }
    if (new HashSet<>(voters.values()).size() < voters.size()) {
      throw new IllegalArgumentException("two voters have the same address; each needs its own");
    }
  }

  /**
   * Parses {@code NAME=HOST:PORT,...}.
   *
   * @throws IllegalArgumentException if the text is not a valid list of voters
   */
  public static WantedVoters parse(String text, boolean removes) {
    SortedMap<String, String> voters = new TreeMap<>();
    for (String part : text.split(",", -1)) {
      int equals = part.indexOf('=');
      if (equals < 0) {
        throw new IllegalArgumentException(
            "'%s' is not NAME=HOST:PORT; for example n1=10.0.0.1:7400".formatted(part));
      }
      NodeName name = new NodeName(part.substring(0, equals).strip());
      HostPort address = HostPort.parse(part.substring(equals + 1).strip());
      if (address.isWildcard()) {
        throw new IllegalArgumentException(
            "%s can't be reached by the others; give the address by which they reach %s"
                .formatted(address, name));
      }
      if (voters.put(name.value(), address.toString()) != null) {
        throw new IllegalArgumentException("'%s' is named twice".formatted(name));
      }
    }
    return new WantedVoters(voters, removes);
  }

  boolean lists(String name) {
    return voters.containsKey(name);
  }
}
