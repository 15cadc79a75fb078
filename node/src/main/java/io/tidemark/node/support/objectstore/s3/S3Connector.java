package io.tidemark.node.support.objectstore.s3;

import io.tidemark.node.support.certificate.TlsFiles;
import io.tidemark.node.support.objectstore.ArchiveLocation.Bucket;
import io.tidemark.node.support.objectstore.ObjectStore;
import io.tidemark.node.support.outbound.OutboundTrust;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.Abortable;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** Configures the SDK, for AWS and for servers that only implement the core of its API. */
public final class S3Connector implements Bucket.Connector {
  private static final Duration RENEWAL_PAUSE = Duration.ofSeconds(1);

  /** A larger body awaits 100 Continue: a server that refuses it unread resets the connection. */
  private static final long EAGER_BODY_BYTES_MAX = 128 << 10;

  @Override
  public ObjectStore connect(Bucket bucket) throws IOException {
    return SdkCalls.call("open " + bucket, () -> store(bucket));
  }

  private static S3Store store(Bucket bucket) {
    Optional<URI> endpoint =
        Optional.ofNullable(bucket.endpoint())
            .or(() -> variable("AWS_ENDPOINT_URL_S3", Bucket::parseEndpoint))
            .or(() -> variable("AWS_ENDPOINT_URL", Bucket::parseEndpoint));
    Region region =
        Optional.ofNullable(bucket.region())
            .or(() -> variable("AWS_REGION", Bucket::parseRegion))
            .or(() -> variable("AWS_DEFAULT_REGION", Bucket::parseRegion))
            .map(Region::of)
            .orElseGet(() -> endpoint.isPresent() ? regionOutsideAws() : regionInAws());
    Path caFile = variable("AWS_CA_BUNDLE", S3Connector::usableCaFile).orElse(bucket.caFile());
    SdkTransport transport = new SdkTransport(new OutboundTrust(caFile));
    RenewedCredentials credentials =
        new RenewedCredentials(
            new CredentialChain(new TokenServices(transport, region)),
            InstantSource.system(),
            RENEWAL_PAUSE);
    try {
      S3ClientBuilder client = transport.configure(S3Client.builder(), region, credentials);
      endpoint.ifPresent(client::endpointOverride);
      return new S3Store(
          bucket, build(client.forcePathStyle(endpoint.isPresent())), credentials, transport);
    } catch (RuntimeException e) {
      credentials.close();
      transport.close();
      throw e;
    }
  }

  private static S3Client build(S3ClientBuilder client) {
    return client
        // Many servers reject the default trailing checksums. Writes carry Content-MD5 instead.
        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
        .serviceConfiguration(s3 ->
            s3.chunkedEncodingEnabled(false).expectContinueThresholdInBytes(EAGER_BODY_BYTES_MAX))
        .overrideConfiguration(
            client.overrideConfiguration().toBuilder()
                .addExecutionInterceptor(new DisconnectAfter412())
                .build())
        .build();
  }

  /** Leaves out the instance metadata service. Most servers accept us-east-1. */
  private static Region regionOutsideAws() {
    return TokenServices.regionOfProfile().orElse(Region.US_EAST_1);
  }

  private static Region regionInAws() {
    try {
      return new DefaultAwsRegionProviderChain().getRegion();
    } catch (SdkClientException e) {
      throw new IllegalArgumentException(
          "its region is unknown; give --archive-region, or --archive-endpoint for a server other"
              + " than AWS",
          e);
    }
  }

  private static Path usableCaFile(String name) {
    Path file = Path.of(name);
    var _ = TlsFiles.certificates(file);
    return file;
  }

  private static <T> Optional<T> variable(String name, Function<String, T> parser) {
    try {
      return Optional.ofNullable(System.getenv(name)).filter(text -> !text.isEmpty()).map(parser);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
    }
  }

  /**
   * MinIO closes the connection after a 412. A few of those in the pool would use up all attempts
   * of a later request.
   */
  private static final class DisconnectAfter412 implements ExecutionInterceptor {
    @Override
    public Optional<InputStream> modifyHttpResponseContent(
        Context.ModifyHttpResponse context, ExecutionAttributes attributes) {
      if (context.httpResponse().statusCode() == 412
          && context.responseBody().orElse(null) instanceof Abortable body) {
        body.abort();
        return Optional.of(InputStream.nullInputStream());
      }
      return context.responseBody();
    }
  }
}
