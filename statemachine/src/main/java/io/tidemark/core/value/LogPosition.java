package io.tidemark.core.value;

/**
 * A position in the replicated log.
 *
 * @param term the Raft term of the entry
 * @param index the Raft index of the entry; -1 for {@link #NOTHING}
 */
public record LogPosition(long term, long index) {

  /** Before the first entry. */
  public static final LogPosition NOTHING = new LogPosition(0, -1);
}
