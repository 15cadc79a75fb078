package io.tidemark.node.support.objectstore.s3;

import io.tidemark.node.support.failure.Causes;
import io.tidemark.node.support.outbound.RequestFailure;
import java.io.IOException;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Calls the SDK, and turns its exceptions into messages for an operator. */
final class SdkCalls {

  private SdkCalls() {}

  /** A failure reads "can't ACTION: reason", and has the SDK's exception as its cause. */
  static <T> T call(String action, Supplier<T> request) throws IOException {
    // The SDK finds some of its classes through the context class loader.
    Thread thread = Thread.currentThread();
    ClassLoader previous = thread.getContextClassLoader();
    thread.setContextClassLoader(SdkCalls.class.getClassLoader());
    try {
      return request.get();
    } catch (RuntimeException e) {
      throw new IOException("can't %s: %s".formatted(action, describe(e)), e);
    } finally {
      thread.setContextClassLoader(previous);
    }
  }

  /** Sends a write with {@code If-None-Match: *}, and returns whether it created the object. */
  static boolean writeIfAbsent(String action, Supplier<?> request) throws IOException {
    try {
      var _ = call(action, request);
      return true;
    } catch (IOException e) {
      if (hasStatus(e.getCause(), 412)) {
        return false;
      }
      throw e;
    }
  }

  static boolean hasStatus(@Nullable Throwable failure, int status) {
    return failure instanceof S3Exception response && response.statusCode() == status;
  }

  /** Adds the root cause, which is where the SDK's credential providers keep their reason. */
  static String describeWithCause(RuntimeException failure) {
    String description = describe(failure);
    String cause = Causes.rootMessage(failure);
    boolean explained =
        failure instanceof AwsServiceException
            || failure.getCause() == null
            || description.contains(cause);
    return explained ? description : "%s (%s)".formatted(description, cause);
  }

  /** An error code shows that the request has passed any proxy. */
  private static String describe(RuntimeException failure) {
    String reason = reason(failure);
    boolean arrived =
        failure instanceof AwsServiceException response
            && response.awsErrorDetails() != null
            && response.awsErrorDetails().errorCode() != null;
    return arrived
        ? reason
        : SdkProxies.adviceFor(failure).map(advice -> reason + "; " + advice).orElse(reason);
  }

  private static String reason(RuntimeException failure) {
    if (failure instanceof AwsServiceException response) {
      AwsErrorDetails error = response.awsErrorDetails();
      String status = "the server responded with " + response.statusCode();
      return error == null || error.errorCode() == null
          ? status
          : "%s %s (%s)"
              .formatted(
                  status, error.errorCode(), Objects.toString(error.errorMessage(), "no message"));
    }
    if (failure instanceof ApiCallAttemptTimeoutException) {
      return "the server did not respond in time";
    }
    return RequestFailure.describe(
        failure.getCause() instanceof IOException cause ? cause : failure,
        "the file that AWS_CA_BUNDLE names, or else --outbound-ca-file");
  }
}
