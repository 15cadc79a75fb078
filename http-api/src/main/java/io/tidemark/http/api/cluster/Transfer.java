package io.tidemark.http.api.cluster;

import io.tidemark.node.operate.OperationsService;
import org.jspecify.annotations.Nullable;

/**
 * A completed leadership transfer.
 *
 * @param from the previous leader
 * @param leader the current leader
 */
public record Transfer(@Nullable String from, String leader) {

  /** Converts the node's result. */
  public static Transfer of(OperationsService.Transfer transfer) {
    return new Transfer(Unknowns.name(transfer.from()), transfer.leader().value());
  }
}
