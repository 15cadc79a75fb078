package io.tidemark.node.access.jwt;

import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import java.text.ParseException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses the JWK sets (RFC 7517) that issuers publish. */
public final class PublishedKeys {

  private PublishedKeys() {}

  /**
   * Returns the keys that can verify tokens, stripped to the fields needed for that. Issuers add
   * certificates that are longer than the keys.
   *
   * @return all such keys, for {@link PublicKeySelection} to limit; none if the text is not a JWK
   *     set
   */
  public static List<String> in(String text) {
    try {
      return JWKSet.parse(text).getKeys().stream()
          .filter(key -> !KeyUse.ENCRYPTION.equals(key.getKeyUse()))
          .map(PublishedKeys::bare)
          .flatMap(key -> key == null ? Stream.empty() : Stream.of(key.toJSONString()))
          .distinct()
          .sorted()
          .toList();
    } catch (ParseException | RuntimeException _) {
      // The library throws unchecked exceptions for JSON nulls.
      return List.of();
    }
  }

  /** Returns whether the key matches a token's key id. An empty id matches every key. */
  public static boolean isNamed(String key, String id) {
    return id.isEmpty() || id.equals(idOf(key));
  }

  /** Returns the {@code kid} of a key, or the empty string if it has none. */
  static String idOf(String key) {
    try {
      return Objects.requireNonNullElse(JWK.parse(key).getKeyID(), "");
    } catch (ParseException _) {
      return "";
    }
  }

  private static @Nullable JWK bare(JWK key) {
    return switch (key) {
      case RSAKey rsa ->
          new RSAKey.Builder(rsa.getModulus(), rsa.getPublicExponent())
              .keyID(rsa.getKeyID())
              .algorithm(rsa.getAlgorithm())
              .build();
      case ECKey ec ->
          new ECKey.Builder(ec.getCurve(), ec.getX(), ec.getY())
              .keyID(ec.getKeyID())
              .algorithm(ec.getAlgorithm())
              .build();
      default -> null;
    };
  }
}
