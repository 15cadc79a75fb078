package io.tidemark.node.service.request;

import java.util.function.BooleanSupplier;

/**
 * The client that waits for a request, and whether the request may be dropped once it has left.
 *
 * @param hasLeft whether its connection or stream is closed, so that no response can reach it.
 *     Thread-safe
 */
public record Requester(Work work, BooleanSupplier hasLeft) {

  /** What the request does. */
  public enum Work {
    /** It only reads, so it is useless without a client. */
    READ,
    /** It may change something, which a client can want without waiting for the response. */
    CHANGE,
    /** It completes a change that has begun, so it is never dropped. */
    REST_OF_CHANGE
  }
}
