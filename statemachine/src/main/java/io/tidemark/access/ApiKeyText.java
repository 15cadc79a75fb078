package io.tidemark.access;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * The full text of an API key: {@code tmk_<id>_<secret>_<check>}. The prefix lets secret scanners
 * find leaked keys. The checksum lets them rule out false positives, and distinguishes a mistyped
 * key from a wrong one. Only the 256 random bits in the middle are secret.
 *
 * @param secret {@value #SECRET_LENGTH} digits of base 62
 */
public record ApiKeyText(AccessKeyId id, String secret) {

  /** The prefix of every key. */
  public static final String PREFIX = "tmk_";

  /** Finds candidate keys in other text; {@link #parse} validates them. */
  public static final String REGEX = "tmk_[a-z0-9]{16}_[0-9A-Za-z]{43}_[0-9A-Za-z]{6}";

  /** The number of random bytes in a secret. */
  public static final int SECRET_BYTES = 32;

  private static final int SECRET_LENGTH = 43;
  private static final int CHECK_LENGTH = 6;
  private static final String DIGITS =
      "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
  private static final BigInteger BASE = BigInteger.valueOf(DIGITS.length());
  private static final Pattern FORM =
      Pattern.compile("tmk_([a-z0-9]{16})_([0-9A-Za-z]{43})_([0-9A-Za-z]{6})");

  /** Creates a key from random bytes. */
  public static ApiKeyText of(AccessKeyId id, byte[] random) {
    if (random.length != SECRET_BYTES) {
      throw new IllegalArgumentException(
          "a secret is made of %d bytes, not %d".formatted(SECRET_BYTES, random.length));
    }
    return new ApiKeyText(id, digits(new BigInteger(1, random), SECRET_LENGTH));
  }

  /** Parses a key; returns empty if the text is malformed or its checksum does not match. */
  public static Optional<ApiKeyText> parse(String text) {
    Matcher form = FORM.matcher(text);
    if (!form.matches()) {
      return Optional.empty();
    }
    ApiKeyText key = new ApiKeyText(new AccessKeyId(form.group(1)), form.group(2));
    return key.check().equals(form.group(3)) ? Optional.of(key) : Optional.empty();
  }

  /** Returns the hash that is stored instead of the secret. */
  public SecretHash hash() {
    return SecretHash.of(secret);
  }

  /** Returns the full key, including the secret. Show it to its owner once, and never log it. */
  public String reveal() {
    return uncheckedText() + "_" + check();
  }

  private String uncheckedText() {
    return PREFIX + id + "_" + secret;
  }

  private String check() {
    CRC32 crc = new CRC32();
    crc.update(uncheckedText().getBytes(StandardCharsets.US_ASCII));
    return digits(BigInteger.valueOf(crc.getValue()), CHECK_LENGTH);
  }

  private static String digits(BigInteger number, int length) {
    char[] text = new char[length];
    BigInteger left = number;
    for (int i = length - 1; i >= 0; i--) {
      BigInteger[] divided = left.divideAndRemainder(BASE);
      text[i] = DIGITS.charAt(divided[1].intValue());
      left = divided[0];
    }
    return new String(text);
  }

  /** Omits the secret. */
  @Override
  public String toString() {
    return "%s%s_...".formatted(PREFIX, id);
  }
}
