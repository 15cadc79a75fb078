package io.tidemark.node.exchange;

import org.jspecify.annotations.Nullable;

/** Forwards an entry to the leader, which submits it to its Raft server. */
@SuppressWarnings("ArrayRecordComponent") // // The arrays are only transported, never compared.
public final class Propose {

  private Propose() {}

  /**
   * @param clusterId the cluster that the entry is meant for
   * @param entry the encoded entry
   * @param timeoutMillis how long the sender waits for the response
   */
  public record Request(String clusterId, byte[] entry, long timeoutMillis) {}

  /**
   * @param verdict the outcome of the entry
   * @param term of the committed entry; -1 otherwise
   * @param index of the committed entry; -1 otherwise
   * @param replies the encoded replies to the committed entry; null otherwise
   * @param detail a human-readable reason; empty if committed
   */
  public record Response(
      Verdict verdict, long term, long index, byte @Nullable [] replies, String detail) {}

  /** What the sender may conclude about the entry. */
  public enum Verdict {
    /** Committed and applied. */
    COMMITTED,
    /** Never reached a log, and never will. */
    REFUSED,
    /** May have been committed, or may still be committed later. */
    UNKNOWN
  }
}
