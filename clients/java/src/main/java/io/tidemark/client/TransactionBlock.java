package io.tidemark.client;

import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.nio.channels.ClosedByInterruptException;
import java.util.concurrent.CancellationException;

/** Implements {@link TidemarkClient#inTransaction}. */
final class TransactionBlock {
  /** A chain of causes can be circular. */
  private static final int CAUSES_MAX = 100;

  private TransactionBlock() {}

  static <E extends Exception> Transaction run(
      TidemarkClient client, TransactionRequest request, TransactionBody<E> body) throws E {
    Waiting.checkInterrupt();
    Transaction opened = client.reserve(request);
    if (opened.state() == Transaction.State.COMMITTED) {
      return opened;
    }
    if (opened.state() != Transaction.State.OPEN) {
      throw TidemarkException.refused(
          "transaction_ended", "transaction %s is %s".formatted(opened.id(), opened.state()));
    }
    Waiting.checkInterrupt();
    try {
      body.run(opened);
    } catch (Exception | Error failure) {
      if (isApplicationFailure(failure)) {
        voidAfter(failure, client, opened);
      }
      throw failure;
    }
    Waiting.checkInterrupt();
    return client.commit(opened);
  }

  private static boolean isApplicationFailure(Throwable failure) {
    Throwable cause = failure;
    for (int i = 0; cause != null && i < CAUSES_MAX; i++) {
      if (cause instanceof TidemarkException || isInterruption(cause)) {
        return false;
      }
      cause = cause.getCause();
    }
    return !Thread.currentThread().isInterrupted();
  }

  private static boolean isInterruption(Throwable failure) {
    return failure instanceof InterruptedException
        || failure instanceof CancellationException
        || failure instanceof ClosedByInterruptException
        || (failure instanceof InterruptedIOException
            && !(failure instanceof SocketTimeoutException));
  }

  private static void voidAfter(Throwable failure, TidemarkClient client, Transaction opened) {
    try {
      // The exception's message may hold personal data.
      Waiting.await(client.async().voidUnlessShared(opened, "the application failed"));
    } catch (RuntimeException e) {
      failure.addSuppressed(e);
    }
  }
}
