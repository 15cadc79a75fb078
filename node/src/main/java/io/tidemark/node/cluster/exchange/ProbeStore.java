package io.tidemark.node.cluster.exchange;

import io.tidemark.node.recovery.archive.StoreProbe;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Has the receiver test its access to the archive's store. */
public final class ProbeStore {
  private ProbeStore() {}

  /**
   * @param clusterId the sender's cluster
   * @param race names the object that all voters try to create; null to check the existing archive
   * @param marker names an object that a future voter must find instead; otherwise null
   */
  public record Request(String clusterId, @Nullable UUID race, @Nullable UUID marker) {}

  /** What the receiver found. */
  public record Response(StoreProbe.Result result) {}
}
