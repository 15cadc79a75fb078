package io.tidemark.node.document;

import io.tidemark.core.register.Position;
import io.tidemark.core.value.PeriodLabel;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/**
 * Where a page of documents starts.
 *
 * @param offset how many IDs of the entry at that position were on earlier pages
 */
record PageToken(Position position, int offset) {

  static final PageToken START = new PageToken(Position.START, 0);

  /** Reverses {@link #text}; returns empty for anything else. */
  static Optional<PageToken> parse(String text) {
    try {
      String[] parts =
          new String(Base64.getUrlDecoder().decode(text), StandardCharsets.US_ASCII).split(" ", -1);
      if (parts.length != 3) {
        return Optional.empty();
      }
      long value = Long.parseLong(parts[1]);
      int offset = Integer.parseInt(parts[2]);
      return value < 0 || offset < 0
          ? Optional.empty()
          : Optional.of(new PageToken(new Position(new PeriodLabel(parts[0]), value), offset));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  String text() {
    String fields = position.label().value() + " " + position.value() + " " + offset;
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(fields.getBytes(StandardCharsets.US_ASCII));
  }
}
