package io.tidemark.core.state;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.RequestHash;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What became of the requests that one entry of the log has answered, if they may be made again.
 * Its key is the time until which they are remembered, which is another one for each batch.
 *
 * <p>The names of requests are random. With a row for each, every request would write pages of its
 * own, all over the table, and wait for them once the table is larger than the memory. So they
 * stand together in the order of time, and a {@link RequestIndex} finds them.
 *
 * @param epoch of the cluster when it was done
 */
public record AnswerBatch(long epoch, List<Item> items) {

  /** Where these records are stored. */
  public static final TableId<Long, AnswerBatch> TABLE =
      new TableId<>("answers", 20, FeatureLevel.ACCESS, 15_000_000);

  /**
   * One of the answers.
   *
   * @param key whose request it was, and the hash of its name
   * @param asked the hash of what was asked for
   * @param outcome of the command
   */
  public record Item(AnswerKey key, RequestHash asked, Outcome outcome) {}

  public AnswerBatch {
    items = List.copyOf(items);
  }

  /**
   * What became of a request; null if it is not of this batch.
   *
   * @param endMillis the key of the batch
   */
  @Nullable AnswerRecord find(AnswerKey key, long endMillis) {
    for (Item item : items) {
      if (item.key().equals(key)) {
        return new AnswerRecord(item.asked(), endMillis, epoch, item.outcome());
      }
    }
    return null;
  }
}
