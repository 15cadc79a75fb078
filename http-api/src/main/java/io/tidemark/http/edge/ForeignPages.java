package io.tidemark.http.edge;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.util.AsciiString;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.Problem;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the requests of web pages that are neither the node's own nor listed in the {@link
 * CorsPolicy}. A browser sends a form or a plain-text POST to any address without asking first, so
 * such a page needs a valid credential in every access mode.
 *
 * <ol>
 *   <li>Only headers that a page can't set without a preflight are consulted.
 *   <li>Reads are included. The page could not see the response, and some reads have an effect,
 *       such as a backup.
 *   <li>A page that {@linkplain ReboundPages may only seem to be the node's own} is foreign too.
 * </ol>
 */
public final class ForeignPages {

  static final AsciiString FETCH_SITE = AsciiString.cached("sec-fetch-site");
  static final AsciiString FETCH_MODE = AsciiString.cached("sec-fetch-mode");
  private static final Pattern WEB_ORIGIN = Pattern.compile("http(s?)://(.+)");
  private static final Pattern FORWARDED_HOST =
      Pattern.compile("(?i)(?:[^,]*;)?\\s*host=\"?([^\";,]+)");

  /** Must match no other route: an issuer forwards these to a voter that may trust any name. */
  private static final Pattern PUBLIC_PAGES =
      Pattern.compile("/(\\?.*)?|/(console|docs|health|openapi\\.json)([/?].*)?");

  private ForeignPages() {}

  /** Returns whether a foreign page sent the request. Costs three lookups for a program's write. */
  public static boolean sent(HttpRequest head, CorsPolicy policy) {
    return isCrossOrigin(head.headers(), policy) || ReboundPages.sent(head, policy);
  }

  private static boolean isCrossOrigin(HttpHeaders headers, CorsPolicy policy) {
    String origin = headers.get(HttpHeaderNames.ORIGIN);
    if (origin == null) {
      // An image or a script is requested without an origin. So is a link, which may be followed.
      return "no-cors".equals(headers.get(FETCH_MODE))
          && List.of("cross-site", "same-site").contains(headers.get(FETCH_SITE, ""))
          && !policy.allows(CorsPolicy.ANY);
    }
    return !policy.allows(origin) && !isOwn(origin, headers);
  }

  /**
   * Returns why a request is refused unread, or null. If it presents a credential, authentication
   * decides instead; see {@link Credential#mustBeValid}.
   *
   * @param isOpen whether access is open to callers without a credential
   */
  public static @Nullable Problem refusal(
      HttpRequest head, CorsPolicy policy, BooleanSupplier isOpen) {
    HttpHeaders headers = head.headers();
    if (isCrossOrigin(headers, policy)) {
      return Credentials.text(headers) == null ? crossOriginRefusal(headers) : null;
    }
    // Under an unknown name, the console still loads and asks for a key.
    return ReboundPages.sent(head, policy)
            && Credentials.text(headers) == null
            && !PUBLIC_PAGES.matcher(head.uri()).matches()
            && isOpen.getAsBoolean()
        ? ReboundPages.refusal(headers)
        : null;
  }

  private static Problem crossOriginRefusal(HttpHeaders headers) {
    return Problem.refused(
        Problem.Code.NOT_ALLOWED,
        ("a web page of %s may not call this node without a key; list its origin in cors_origins,"
                + " or if it is the node's own page, let the proxy pass on the Host header")
            .formatted(headers.get(HttpHeaderNames.ORIGIN, "another origin")));
  }

  /**
   * Passes this node's verdict on to a voter, which may know other origins and names. That learns
   * only of a page whose credential must be valid.
   *
   * @param forwarded the headers for the voter
   */
  public static void passVerdictOn(HttpRequest head, CorsPolicy policy, HttpHeaders forwarded) {
    if (!sent(head, policy)) {
      ReboundPages.removeSigns(forwarded.remove(HttpHeaderNames.ORIGIN));
    } else if (Credentials.text(forwarded) != null) {
      forwarded.set(HttpHeaderNames.ORIGIN, "null").remove(FETCH_SITE);
    }
  }

  private static boolean isOwn(String origin, HttpHeaders headers) {
    // The browser's own verdict also holds behind a proxy that rewrites Host. It is sent only to
    // HTTPS and loopback addresses.
    String site = headers.get(FETCH_SITE);
    if (site != null) {
      return site.equals("same-origin");
    }
    Matcher forwarded = FORWARDED_HOST.matcher(headers.get("Forwarded", ""));
    return hasHost(origin, headers.get(HttpHeaderNames.HOST))
        || hasHost(origin, headers.get("X-Forwarded-Host", "").split(",", -1)[0].strip())
        || (forwarded.lookingAt() && hasHost(origin, forwarded.group(1)));
  }

  /** Compares host and port, but not the scheme, because a proxy may have ended TLS. */
  private static boolean hasHost(String origin, @Nullable String host) {
    Matcher parts = WEB_ORIGIN.matcher(origin);
    if (!parts.matches()) {
      return false;
    }
    String usualPort = parts.group(1).isEmpty() ? ":80" : ":443";
    return parts.group(2).equalsIgnoreCase(host)
        || (parts.group(2) + usualPort).equalsIgnoreCase(host);
  }
}
