package io.tidemark.tools.client;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * Sends a request to the first node that can serve it, failing over on a connection error or a 503.
 * A request that may have taken effect is retried only if it is repeatable.
 *
 * <p>Uses {@code HttpURLConnection} because commands are short-lived: up to the first response, it
 * needs a tenth of the CPU time of {@code java.net.http}.
 */
public final class ApiClient {
  private static final int CONNECT_MILLIS_MAX = 2_000;
  private static final String LAST_EVENT = "Last-Event-ID";
  private static final String SCOPE = "Tidemark-Scope";
  private static final String MORE = "Tidemark-More";
  private static final int BODY_BYTES_MAX = 16 << 20;

  private final List<Endpoint> endpoints;

  /**
   * @param endpoints in the order in which they are tried
   */
  public ApiClient(List<Endpoint> endpoints) {
    this.endpoints = List.copyOf(endpoints);
  }

  /** Sends the request to the first endpoint that can serve it. */
  public ApiResult call(ApiCall call) {
    List<String> reasons = new ArrayList<>();
    CallOutcome outcome = new CallOutcome(call);
    ApiResult.Response unavailable = null;
    for (Endpoint endpoint : endpoints) {
      try {
        ApiResult.Response response =
            call.method().equals("PATCH") ? patch(endpoint, call) : send(endpoint, call);
        boolean failOver =
            (response.status() == HttpURLConnection.HTTP_UNAVAILABLE
                    || CallOutcome.isProxyFailure(response))
                && (call.repeatable() || Failure.nothingHappened(response));
        if (!failOver) {
          return outcome.endedBy(response);
        }
        outcome.received(response);
        unavailable = unavailable == null ? response : unavailable;
      } catch (NotSentException e) {
        reasons.add(reason(endpoint, e.failure));
      } catch (IOException e) {
        // A request sent with the wrong scheme can't have been processed.
        if (WrongScheme.corrected(endpoint, e) == null) {
          if (!call.repeatable()) {
            return new ApiResult.Unknown(reason(endpoint, e));
          }
          outcome.lost(reason(endpoint, e));
        }
        reasons.add(reason(endpoint, e));
      }
    }
    return unavailable == null
        ? outcome.endedBy(new ApiResult.Unreachable(reasons))
        : outcome.endedBy(unavailable);
  }

  /** No connection was established, so the request had no effect. */
  private static final class NotSentException extends Exception {
    private static final long serialVersionUID = 1;
    private final IOException failure;

    NotSentException(IOException failure) {
      super(failure);
      this.failure = failure;
    }
  }

  private static ApiResult.Response send(Endpoint endpoint, ApiCall call)
      throws NotSentException, IOException {
    HttpURLConnection connection;
    try {
      connection = connect(endpoint, call);
    } catch (IOException e) {
      throw new NotSentException(e);
    }
    try {
      ApiResult.Response response = exchange(endpoint, connection, sent(call));
      if (response.status() == HttpURLConnection.HTTP_UNAUTHORIZED && sent(call) != null) {
        // HttpURLConnection discards the body of a 401 to a streamed request, and with it the
        // reason. The request was refused, so sending it again can't make it happen twice.
        response = SingleRequest.send(endpoint, call, "application/json");
      }
      return response;
    } finally {
      connection.disconnect();
    }
  }

  /** {@code HttpURLConnection} doesn't support this method. */
  private static ApiResult.Response patch(Endpoint endpoint, ApiCall call)
      throws NotSentException, IOException {
    try {
      return SingleRequest.send(endpoint, call, "application/merge-patch+json");
    } catch (ConnectException | HttpConnectTimeoutException | SSLHandshakeException e) {
      throw new NotSentException(e);
    }
  }

  /** Opens the connection. Once this returns, the request may have been sent. */
  private static HttpURLConnection connect(Endpoint endpoint, ApiCall call) throws IOException {
    HttpURLConnection connection = endpoint.open(call.path());
    connection.setConnectTimeout(CONNECT_MILLIS_MAX);
    connection.setReadTimeout(call.responseMillisMax());
    connection.setInstanceFollowRedirects(false);
    connection.setRequestMethod(call.method());
    connection.setRequestProperty("Accept", call.accept());
    call.headers().forEach(connection::setRequestProperty);
    byte @Nullable [] body = sent(call);
    if (body != null) {
      connection.setRequestProperty("Content-Type", "application/json");
      connection.setDoOutput(true);
      // Streaming mode stops HttpURLConnection from silently resending after a broken connection.
      connection.setFixedLengthStreamingMode(body.length);
    }
    connection.connect();
    return connection;
  }

  /**
   * Returns the body to stream. A non-repeatable request always has one, even if empty, so that it
   * is not silently resent. A repeatable request without a body yields null.
   */
  private static byte @Nullable [] sent(ApiCall call) {
    byte @Nullable [] body = call.bodyBytes();
    return body == null && !call.repeatable() ? new byte[0] : body;
  }

  private static ApiResult.Response exchange(
      Endpoint endpoint, HttpURLConnection connection, byte @Nullable [] body) throws IOException {
    if (body != null) {
      try (OutputStream out = connection.getOutputStream()) {
        out.write(body);
      }
    }
    int status = connection.getResponseCode();
    if (status < 0) {
      throw new IOException("the server does not speak HTTP");
    }
    try (InputStream in =
        status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
      byte[] bytes = in == null ? new byte[0] : in.readNBytes(BODY_BYTES_MAX + 1);
      if (bytes.length > BODY_BYTES_MAX) {
        throw new IOException("the response is larger than %d bytes".formatted(BODY_BYTES_MAX));
      }
      return new ApiResult.Response(
          endpoint,
          status,
          new String(bytes, StandardCharsets.UTF_8),
          Objects.requireNonNullElse(connection.getHeaderField(LAST_EVENT), ""),
          Objects.requireNonNullElse(connection.getHeaderField(SCOPE), ""),
          Optional.ofNullable(connection.getHeaderField(MORE)).map(Boolean::parseBoolean),
          Objects.requireNonNullElse(connection.getHeaderField("ETag"), ""));
    }
  }

  /** Returns a one-line description of why a request to an endpoint failed. */
  public static String reason(Endpoint endpoint, IOException e) {
    if (e instanceof UnknownHostException) {
      return "%s: no such host".formatted(endpoint);
    }
    if (e.getCause() instanceof CertificateException untrusted) {
      return "%s: its certificate is not accepted: %s; pass its CA with --ca-certificate"
          .formatted(endpoint, untrusted.getMessage());
    }
    URI corrected = WrongScheme.corrected(endpoint, e);
    if (corrected != null) {
      return "%s: it speaks %s; write %s"
          .formatted(
              endpoint,
              corrected.getScheme().equals("https") ? "HTTPS" : "HTTP without encryption",
              corrected);
    }
    String message = e.getMessage();
    return "%s: %s"
        .formatted(endpoint, message == null ? e.getClass().getSimpleName() : message.strip());
  }
}
