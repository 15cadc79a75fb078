package io.tidemark.node.config;

import java.util.regex.Pattern;

/**
 * Where a node runs, and where the leader should.
 *
 * @param own this node's availability zone; empty if it has none
 * @param preferredLeader the zone to which this node hands over leadership; empty for none
 */
public record Zones(String own, String preferredLeader) {
  /** The settings of a cluster without zones. */
  public static final Zones NONE = new Zones("", "");

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");

  /**
   * Returns the name of a zone.
   *
   * @throws IllegalArgumentException if it could not be the value of a Kubernetes label
   */
  public static String parseName(String text) {
    if (!NAME.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "'%s' is not the name of a zone, which has 1 to 63 letters, digits, dots, dashes or underscores"
              .formatted(text));
    }
    return text;
  }
}
