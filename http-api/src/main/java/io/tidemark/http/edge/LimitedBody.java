package io.tidemark.http.edge;

import io.micronaut.http.body.ByteBody;
import io.micronaut.http.exceptions.ContentLengthExceededException;
import java.io.ByteArrayOutputStream;
import java.util.concurrent.CompletableFuture;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/** Collects a request's body up to its route's limit. Micronaut has one limit for all routes. */
final class LimitedBody implements Subscriber<byte[]> {

  private final CompletableFuture<byte[]> whole = new CompletableFuture<>();
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final int bytesMax;

  private LimitedBody(int bytesMax) {
    this.bytesMax = bytesMax;
  }

  /**
   * Begins to read the body. The result fails with a {@link ContentLengthExceededException} if it
   * is too large. Once it has failed or is cancelled, the rest is discarded.
   */
  static CompletableFuture<byte[]> read(ByteBody body, int bytesMax) {
    long length = body.expectedLength().orElse(-1);
    if (length > bytesMax) {
      return CompletableFuture.failedFuture(new ContentLengthExceededException(bytesMax, length));
    }
    LimitedBody collector = new LimitedBody(bytesMax);
    body.toByteArrayPublisher().subscribe(collector);
    return collector.whole;
  }

  @Override
  public void onSubscribe(Subscription subscription) {
    var _ =
        whole.whenComplete(
            (_, failure) -> {
              if (failure != null) {
                subscription.cancel();
              }
            });
    subscription.request(Long.MAX_VALUE);
  }

  @Override
  public void onNext(byte[] part) {
    if (part.length > bytesMax - bytes.size()) {
      onError(new ContentLengthExceededException(bytesMax, (long) bytes.size() + part.length));
    } else {
      bytes.writeBytes(part);
    }
  }

  @Override
  public void onError(Throwable failure) {
    whole.completeExceptionally(failure);
  }

  @Override
  public void onComplete() {
    whole.complete(bytes.toByteArray());
  }
}
