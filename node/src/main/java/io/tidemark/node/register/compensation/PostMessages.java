package io.tidemark.node.register.compensation;

import io.tidemark.core.compensation.CallAddress;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.net.Host;

/** Speaks HTTP/1.1 on an open socket. Apache HttpCore is not loaded before the first call. */
final class PostMessages {

  private static final Http1Config LIMITS =
      Http1Config.custom().setMaxLineLength(8 << 10).setMaxHeaderCount(1_000).build();

  /** Quotes nothing, because a tenant reads it, and the server may be any. */
  private static final String NOT_HTTP = "the response is not HTTP";

  private PostMessages() {}

  /** Sends a POST, and reads the head of the final response. */
  static HttpPost.Response exchange(
      Socket socket, CallAddress to, Map<String, String> headers, String body) throws IOException {
    byte[] content = body.getBytes(StandardCharsets.UTF_8);
    boolean isDefaultPort = to.port() == (to.secure() ? 443 : 80);
    ClassicHttpRequest request = new BasicClassicHttpRequest("POST", null, null, to.path());
    request.addHeader("Host", new Host(to.host(), isDefaultPort ? -1 : to.port()));
    request.addHeader("Connection", "close");
    request.addHeader("Content-Length", content.length);
    headers.forEach(request::addHeader);
    request.setEntity(new ByteArrayEntity(content, null));

    var connection = new DefaultBHttpClientConnection(LIMITS);
    connection.bind(socket);
    HttpResponse response;
    try {
      connection.sendRequestHeader(request);
      connection.sendRequestEntity(request);
      connection.flush();
      do {
        response = connection.receiveResponseHeader();
      } while (response.getCode() < 200);
    } catch (HttpException | IllegalArgumentException e) {
      throw new IOException(NOT_HTTP, e);
    }
    if (response.getCode() >= 600) {
      throw new IOException(NOT_HTTP);
    }
    return new HttpPost.Response(
        response.getCode(), header(response, "Retry-After"), header(response, "Date"));
  }

  private static String header(HttpResponse response, String name) {
    Header header = response.getFirstHeader(name);
    return header == null ? "" : header.getValue();
  }
}
