package io.tidemark.node.support.objectstore.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;

@Timeout(60)
final class RenewedCredentialsTest {
  private static final Instant EXPIRY = Instant.parse("2020-01-01T12:00:00Z");
  private static final AwsCredentials FIRST = credentials("first", EXPIRY);
  private static final AwsCredentials SECOND = credentials("second", EXPIRY.plusSeconds(3_600));
  private static final Duration AT_ONCE = Duration.ofMillis(1);
  private static final Duration NEVER = Duration.ofDays(1);

  private final ScriptedSource source = new ScriptedSource();
  private volatile Instant now = EXPIRY.minusSeconds(1);
  private RenewedCredentials renewed;

  /** Hangs whenever it has no response left. */
  private static final class ScriptedSource implements AwsCredentialsProvider {
    final BlockingQueue<Supplier<AwsCredentials>> responses = new LinkedBlockingQueue<>();
    final Semaphore asked = new Semaphore(0);
    final List<AwsCredentialsIdentity> invalidated = new CopyOnWriteArrayList<>();

    @Override
    public AwsCredentials resolveCredentials() {
      asked.release();
      try {
        return responses.take().get();
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public CompletableFuture<Void> invalidate(AwsCredentialsIdentity rejected) {
      invalidated.add(rejected);
      return CompletableFuture.completedFuture(null);
    }
  }

  @AfterEach
  void close() {
    renewed.close();
  }

  @Test
  void validCredentialsServeWhileARenewalHangs() throws InterruptedException {
    start(AT_ONCE);
    source.asked.acquire();
    assertSame(FIRST, renewed.resolveCredentials());

    source.responses.add(() -> SECOND);
    source.asked.acquire();
    assertSame(SECOND, renewed.resolveCredentials());
  }

  @Test
  void validCredentialsServeAfterAFailedRenewalWhichIsRepeated() throws InterruptedException {
    start(AT_ONCE);
    source.responses.add(RenewedCredentialsTest::refuse);
    source.asked.acquire(2);
    assertSame(FIRST, renewed.resolveCredentials());
  }

  @Test
  void afterTheExpiryARequestGetsTheResultOfARenewal() {
    start(NEVER);
    now = EXPIRY;
    source.responses.add(RenewedCredentialsTest::refuse);
    assertEquals(
        "refused",
        assertThrows(SdkClientException.class, renewed::resolveCredentials).getMessage());
    source.responses.add(() -> SECOND);
    assertSame(SECOND, renewed.resolveCredentials());
  }

  @Test
  void rejectedCredentialsAreReplacedBeforeTheirExpiry() {
    start(NEVER);
    renewed.invalidate(FIRST).join();
    source.responses.add(() -> SECOND);
    assertSame(SECOND, renewed.resolveCredentials());
    assertEquals(List.of(FIRST), source.invalidated);

    renewed.invalidate(FIRST).join();
    assertSame(SECOND, renewed.resolveCredentials());
  }

  @Test
  void closingReleasesARequestThatWaits() throws InterruptedException {
    start(NEVER);
    now = EXPIRY;
    CompletableFuture<AwsCredentials> request =
        CompletableFuture.supplyAsync(renewed::resolveCredentials, Thread::startVirtualThread);
    source.asked.acquire();
    renewed.close();
    assertThrows(ExecutionException.class, request::get);
  }

  private void start(Duration pause) {
    renewed = new RenewedCredentials(source, () -> now, pause);
    source.responses.add(() -> FIRST);
    assertSame(FIRST, renewed.resolveCredentials());
    source.asked.acquireUninterruptibly();
  }

  private static AwsCredentials refuse() {
    throw new IllegalStateException("refused");
  }

  private static AwsCredentials credentials(String id, Instant expiry) {
    return AwsSessionCredentials.builder()
        .accessKeyId(id)
        .secretAccessKey("secret")
        .sessionToken("token")
        .expirationTime(expiry)
        .build();
  }
}
