package io.tidemark.client;

@FunctionalInterface
public interface TransactionBody<E extends Exception> {
  void run(Transaction a) throws E;
}
