package io.tidemark.node.issue.support;

import java.nio.ByteBuffer;
import java.util.UUID;

/** Derives the key that permutes incarnation numbers from a cluster's random id, its lineage. */
public final class ClusterKey {

  private ClusterKey() {}

  /** Returns the key for a lineage. */
  public static byte[] of(String lineage) {
    UUID id = UUID.fromString(lineage);
    return ByteBuffer.allocate(Long.BYTES * 2)
        .putLong(id.getMostSignificantBits())
        .putLong(id.getLeastSignificantBits())
        .array();
  }
}
