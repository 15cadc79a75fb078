package io.tidemark.http.edge;

import io.micronaut.http.body.ByteBody;
import io.micronaut.http.body.CloseableAvailableByteBody;
import io.micronaut.http.exceptions.ContentLengthExceededException;
import java.util.concurrent.CompletableFuture;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * Reads a request's body up to its route's limit. Micronaut has one limit for all routes.
 *
 * <p>The parts are only counted, and stay in Netty's buffers until the last has arrived. Callers
 * that stall before they are authenticated could otherwise fill the heap, which ends the process.
 */
final class LimitedBody implements Subscriber<byte[]> {

  private final CompletableFuture<LimitedBody> whole = new CompletableFuture<>();
  private final ByteBody body;
  private final int bytesMax;
  private long received;

  private LimitedBody(ByteBody body, int bytesMax) {
    this.body = body;
    this.bytesMax = bytesMax;
  }

  /**
   * Begins to read the body. The result fails with a {@link ContentLengthExceededException} if it
   * is too large. Once it has failed or is cancelled, the rest is discarded.
   */
  static CompletableFuture<LimitedBody> read(ByteBody body, int bytesMax) {
    long length = body.expectedLength().orElse(-1);
    if (length > bytesMax) {
      return CompletableFuture.failedFuture(new ContentLengthExceededException(bytesMax, length));
    }
    LimitedBody collector = new LimitedBody(body, bytesMax);
    body.split(ByteBody.SplitBackpressureMode.FASTEST).toByteArrayPublisher().subscribe(collector);
    return collector.whole;
  }

  /** Returns the size of the whole body. */
  int size() {
    return Math.toIntExact(received);
  }

  /** Returns the bytes, once. Blocks, so it must not run on the event loop. */
  byte[] take() {
    try (CloseableAvailableByteBody available = body.buffer().join()) {
      return available.toByteArray();
    }
  }

  @Override
  public void onSubscribe(Subscription subscription) {
    var _ =
        whole.whenComplete((_, failure) -> {
          if (failure != null) {
            subscription.cancel();
          }
        });
    subscription.request(Long.MAX_VALUE);
  }

  @Override
  public void onNext(byte[] part) {
    received += part.length;
    if (received > bytesMax) {
      onError(new ContentLengthExceededException(bytesMax, received));
    }
  }

  @Override
  public void onError(Throwable failure) {
    whole.completeExceptionally(failure);
  }

  @Override
  public void onComplete() {
    whole.complete(this);
  }
}
