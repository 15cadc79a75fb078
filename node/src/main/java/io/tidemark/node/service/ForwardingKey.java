package io.tidemark.node.service;

import io.tidemark.crypto.Hmac;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import javax.crypto.Mac;

/**
 * The key with which issuers vouch for their clients' addresses. Every voter process generates its
 * own, and gives it only to registered issuers.
 */
public record ForwardingKey(String hex) {
  private static final int BYTES = 32;

  public static ForwardingKey generate() {
    byte[] bytes = new byte[BYTES];
    new SecureRandom().nextBytes(bytes);
    return new ForwardingKey(HexFormat.of().formatHex(bytes));
  }

  /** Returns the HMAC of a text, in hexadecimal. */
  public String sign(String text) {
    Mac mac = Hmac.withKey(HexFormat.of().parseHex(hex));
    return HexFormat.of().formatHex(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
  }

  @Override
  public String toString() {
    return "ForwardingKey[hidden]";
  }
}
