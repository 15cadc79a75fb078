package io.tidemark.http.edge;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.util.AsciiString;
import io.tidemark.node.service.ForwardingKey;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The header in which an issuer tells a voter the address of its client: {@code ADDRESS HMAC}. The
 * HMAC covers the address, the method, the target and the credentials. It covers neither the body
 * nor a time: anyone who can read a forwarded request can repeat it, with any body, until the voter
 * restarts. Only HTTPS on the voters prevents that.
 */
public final class ForwardedClient {
  public static final AsciiString HEADER = AsciiString.cached("Tidemark-Client");

  /** Retryable, because an issuer uses the old key for a moment after a voter has restarted. */
  public static final Problem UNVERIFIED =
      Problem.unavailable(
          Problem.Code.NOT_READY,
          "this node can't verify the header Tidemark-Client, which only an issuer may send to"
              + " a voter");

  private ForwardedClient() {}

  /** Sets the header on a request whose other headers are final, and replaces any that it has. */
  public static void sign(HttpRequest request, InetAddress client, ForwardingKey key) {
    // An IPv6 scope names an interface of this machine.
    String address = client.getHostAddress().replaceFirst("%.*", "");
    request.headers().set(HEADER, address + " " + signature(request, address, key));
  }

  /**
   * Returns the address of the client, or null if the request was not forwarded.
   *
   * @param key supplies this node's key, or null if it accepts no forwarded requests
   * @throws ProblemException if the header is not authentic; the connection's address is no
   *     substitute, because it may be an issuer's
   */
  public static @Nullable InetAddress verify(
      HttpRequest request, Supplier<@Nullable ForwardingKey> key) {
    String value = request.headers().get(HEADER);
    if (value == null) {
      return null;
    }
    ForwardingKey own = key.get();
    int space = value.indexOf(' ');
    if (own == null || space < 0) {
      throw new ProblemException(UNVERIFIED);
    }
    String address = value.substring(0, space);
    if (!MessageDigest.isEqual(
        bytes(signature(request, address, own)), bytes(value.substring(space + 1)))) {
      throw new ProblemException(UNVERIFIED);
    }
    return InetAddress.ofLiteral(address);
  }

  private static String signature(HttpRequest request, String address, ForwardingKey key) {
    HttpHeaders headers = request.headers();
    return key.sign(
        String.join(
            "\n",
            address,
            request.method().name(),
            request.uri(),
            headers.get(Credentials.AUTHORIZATION, "").strip(),
            headers.get(Credentials.API_KEY, "").strip()));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
