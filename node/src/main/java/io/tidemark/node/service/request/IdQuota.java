package io.tidemark.node.service.request;

import org.jspecify.annotations.Nullable;

/** A caller's quota of IDs. Thread-safe. */
public interface IdQuota {

  /** The day reported for IDs that are not charged to a daily quota. */
  long ANY_DAY = 0;

  /** The successful result for IDs that are not charged to a daily quota. */
  Result<Long> GRANTED = Result.of(ANY_DAY);

  /** A quota without a limit. */
  IdQuota UNLIMITED =
      new IdQuota() {
        @Override
        public Result<Long> tryTake(int count) {
          return GRANTED;
        }

        @Override
        public Result<Long> take(int count) {
          return GRANTED;
        }

        @Override
        public void refund(int count, long day) {}
      };

  /**
   * Charges IDs to the quota without blocking.
   *
   * @return the UTC epoch day that they are charged to, or {@link #ANY_DAY}; a failure that names
   *     the exceeded limit; or null if the caller must use {@link #take}
   */
  @Nullable Result<Long> tryTake(int count);

  /**
   * Refunds IDs that were charged but not issued.
   *
   * @param day the day that was returned when they were charged
   */
  void refund(int count, long day);

  /** Returns the part of the quota that limits load. It is the only one that replays use. */
  default IdQuota rate() {
    return UNLIMITED;
  }

  /** Returns whether the rate limits allow a request now. Charges nothing. */
  default boolean isWithinRate() {
    return rate().tryTake(0) instanceof Result.Success<Long>;
  }

  /** Charges IDs to the quota. Can block until the request deadline if it needs the quorum. */
  Result<Long> take(int count);
}
