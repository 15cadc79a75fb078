package io.tidemark.client;

/**
 * The work that {@link TidemarkClient#inTransaction} does while a transaction is open.
 *
 * @param <E> the checked exception that the work throws, if any
 */
@FunctionalInterface
public interface TransactionBody<E extends Exception> {
  /** Returns to commit the transaction, or throws to void it under the rules of that method. */
  void run(Transaction opened) throws E;
}
