package io.tidemark.node.service;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The key with which issuers vouch for their clients' addresses. Every voter process generates its
 * own, and gives it only to registered issuers.
 */
public record ForwardingKey(String hex) {
  private static final String ALGORITHM = "HmacSHA256";
  private static final int BYTES = 32;

  public static ForwardingKey generate() {
    byte[] bytes = new byte[BYTES];
    new SecureRandom().nextBytes(bytes);
    return new ForwardingKey(HexFormat.of().formatHex(bytes));
  }

  /** Returns the HMAC of a text, in hexadecimal. */
  public String sign(String text) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(HexFormat.of().parseHex(hex), ALGORITHM));
      return HexFormat.of().formatHex(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK lacks " + ALGORITHM, e);
    }
  }

  @Override
  public String toString() {
    return "ForwardingKey[hidden]";
  }
}
