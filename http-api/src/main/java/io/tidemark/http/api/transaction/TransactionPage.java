package io.tidemark.http.api.transaction;

import io.tidemark.http.api.Page;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of transactions.
 *
 * @param transactions the transactions
 * @param nextPageToken null on the last page
 */
public record TransactionPage(List<Transaction> transactions, @Nullable String nextPageToken)
    implements Page<Transaction> {
  @Override
  public List<Transaction> items() {
    return transactions;
  }
}
