package io.tidemark.node.support.objectstore.s3;

import io.tidemark.node.support.outbound.OutboundProxies;
import io.tidemark.node.support.outbound.OutboundTrust;
import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.ssl.TlsSocketStrategy;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.client.builder.SdkSyncClientBuilder;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.sts.model.IdpCommunicationErrorException;

/**
 * The connections, trusted CAs, proxies, timeouts and retries that a store and its token services
 * share.
 */
final class SdkTransport implements AutoCloseable {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration SILENCE_MAX = Duration.ofSeconds(30);
  private static final int ATTEMPTS_MAX = 3;
  private static final int TIMEOUT_THREADS = 2;

  private final SdkProxies proxies = new SdkProxies(OutboundProxies.SYSTEM);
  private final SdkHttpClient http;

  /** Each client would otherwise start threads of its own, and keep them until it is closed. */
  private final ScheduledThreadPoolExecutor timeouts =
      new ScheduledThreadPoolExecutor(
          TIMEOUT_THREADS, Thread.ofPlatform().daemon().name("tidemark-archive-timeout").factory());

  SdkTransport(OutboundTrust trust) {
    timeouts.setRemoveOnCancelPolicy(true);
    http =
        proxies
            .configure(Apache5HttpClient.builder())
            .connectionTimeout(CONNECT_TIMEOUT)
            .socketTimeout(SILENCE_MAX)
            .expectContinueEnabled(false)
            .tlsSocketStrategy(tls(trust))
            .build();
  }

  /** Makes a client use this transport. Closing that client leaves the transport open. */
  <B extends AwsClientBuilder<B, C> & SdkSyncClientBuilder<B, C>, C> B configure(
      B client, Region region, AwsCredentialsProvider credentials) {
    return client
        .region(region)
        .credentialsProvider(credentials)
        .httpClient(http)
        .overrideConfiguration(
            ClientOverrideConfiguration.builder()
                .retryStrategy(retries())
                .apiCallAttemptTimeout(SILENCE_MAX)
                .scheduledExecutorService(timeouts)
                .addExecutionInterceptor(proxies)
                .build());
  }

  @Override
  public void close() {
    http.close();
    timeouts.shutdownNow();
  }

  /**
   * S3 responds with 409 while another write to the key is in progress. STS reports an error if it
   * can't reach the issuer of a web identity.
   */
  private static RetryStrategy retries() {
    return AwsRetryStrategy.standardRetryStrategy().toBuilder()
        .maxAttempts(ATTEMPTS_MAX)
        .retryOnException(failure -> SdkCalls.hasStatus(failure, 409))
        .retryOnExceptionInstanceOf(IdpCommunicationErrorException.class)
        .build();
  }

  /** Each new connection sees the current content of the CA file. */
  private static TlsSocketStrategy tls(OutboundTrust trust) {
    return (socket, host, port, attachment, context) ->
        new DefaultClientTlsStrategy(trust.context())
            .upgrade(socket, host, port, attachment, context);
  }
}
