package io.tidemark.node.operate.encryption;

import io.tidemark.crypto.MasterKey;
import io.tidemark.node.support.UnicodeText;
import java.io.IOException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Parses master keys: one per line, in hexadecimal or Base64, with {@code #} comments. */
final class MasterKeyList {
  static final int BYTES_MAX = 64 << 10;

  private static final Pattern HEX = Pattern.compile("\\p{XDigit}{64}");
  private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]{43}=");

  private static final Pattern BLANK = Pattern.compile("\\h");

  private MasterKeyList() {}

  /**
   * Returns the distinct keys in their order. An invalid line is never skipped, since that could
   * make another key the primary.
   *
   * @param origin names the text in messages
   * @throws MasterKeySourceException unless there is at least one key, and nothing else
   */
  static List<MasterKey> parse(byte[] bytes, String origin) {
    if (bytes.length > BYTES_MAX) {
      throw new MasterKeySourceException(
          "%s has more than %d bytes; it must contain only master keys"
              .formatted(origin, BYTES_MAX));
    }
    Map<String, MasterKey> keys = new LinkedHashMap<>();
    int number = 0;
    for (String line : decode(bytes, origin).lines().toList()) {
      number++;
      int comment = line.indexOf('#');
      String text = BLANK.matcher(comment < 0 ? line : line.substring(0, comment)).replaceAll("");
      if (!text.isEmpty()) {
        MasterKey key = key(text, number, origin);
        keys.putIfAbsent(key.id(), key);
      }
    }
    if (keys.isEmpty()) {
      throw new MasterKeySourceException(
          "%s contains no master key; it needs a line of 64 hexadecimal digits".formatted(origin));
    }
    return List.copyOf(keys.values());
  }

  private static MasterKey key(String text, int number, String origin) {
    if (HEX.matcher(text).matches()) {
      return MasterKey.of(HexFormat.of().parseHex(text));
    }
    if (BASE64.matcher(text).matches()) {
      return MasterKey.of(Base64.getDecoder().decode(text));
    }
    throw new MasterKeySourceException(
        "line %d of %s is not a master key: it has %d characters, and a key is 64 hexadecimal digits or 32 bytes in Base64; put each key on a line of its own, and start comments with #"
            .formatted(number, origin, text.length()));
  }

  private static String decode(byte[] bytes, String origin) {
    try {
      return UnicodeText.decode(bytes);
    } catch (IOException _) {
      throw new MasterKeySourceException("%s is not text; save it as UTF-8".formatted(origin));
    }
  }
}
