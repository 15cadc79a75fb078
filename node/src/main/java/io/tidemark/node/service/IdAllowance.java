package io.tidemark.node.service;

import org.jspecify.annotations.Nullable;

/** A caller's quota of IDs. Thread-safe. */
public interface IdAllowance {

  /** The day reported for IDs that are not charged to a daily quota. */
  long ANY_DAY = 0;

  /** The successful result for IDs that are not charged to a daily quota. */
  Answer<Long> GRANTED = Answer.of(ANY_DAY);

  /** A quota without a limit. */
  IdAllowance UNLIMITED =
      new IdAllowance() {
        @Override
        public Answer<Long> tryTake(int count) {
          return GRANTED;
        }

        @Override
        public Answer<Long> take(int count) {
          return GRANTED;
        }

        @Override
        public void giveBack(int count, long day) {}
      };

  /**
   * Charges IDs to the quota without blocking.
   *
   * @return the UTC epoch day that they are charged to, or {@link #ANY_DAY}; a failure that names
   *     the exceeded limit; or null if the caller must use {@link #take}
   */
  @Nullable Answer<Long> tryTake(int count);

  /**
   * Refunds IDs that were charged but not issued.
   *
   * @param day the day that was returned when they were charged
   */
  void giveBack(int count, long day);

  /** Charges IDs to the quota. Can block until the request deadline if it needs the quorum. */
  Answer<Long> take(int count);
}
