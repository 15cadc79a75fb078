package io.tidemark.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The checks that a node makes on a request's fields, whatever its state. */
final class FakeFields {
  static final String NAME = "[a-z0-9][a-z0-9._-]{0,62}";

  /** A transaction's ID, or a printed series. */
  static final String LABEL = "[\\w.-]{1,64}";

  private static final Pattern URL =
      Pattern.compile(
          "https?://(\\p{Alnum}([\\w.-]*\\p{Alnum})?|\\[[\\p{XDigit}:.]+])(:(?<port>\\d{1,5}))?"
              + "(?<path>(/[\\w.~!$&'()*+,;=:@%/-]*)?)(\\?[\\w.~!$&'()*+,;=:@%/?-]*)?");
  private static final Pattern MISLEADING_PATH =
      Pattern.compile("(?i)\\.\\.|//|/\\.(/|$)|%(25|2e|2f|5c|00|(?!\\p{XDigit}{2}))");

  private FakeFields() {}

  static void require(boolean condition, String detail) {
    if (!condition) {
      throw FakeProblem.invalid(detail);
    }
  }

  static void checkForm(String field, String value, String form) {
    require(value.matches(form), "%s must match %s, unlike '%s'".formatted(field, form, value));
  }

  static long inRange(String field, long value, long max) {
    require(value >= 1 && value <= max, field + " must be from 1 to " + max);
    return value;
  }

  static void checkKey(String key) {
    checkForm("the idempotency key", key, "[!-~]{0,255}");
  }

  /** Checks the fields that several kinds of request have. */
  static void checkBody(JsonObject body) throws MalformedResponseException {
    checkUnicode(body.fields());
    for (String field : List.of("ref", "reason")) {
      require(body.text(field).length() <= 255, field + " must have at most 255 characters");
    }
    require(
        body.text("reason").isEmpty() || !body.text("reason").isBlank(),
        "reason must not be blank");
    checkForm("attempt", body.text("attempt"), "([1-9][0-9]{0,17})?");
  }

  private static void checkUnicode(Object json) {
    if (json instanceof Map<?, ?> members) {
      members.values().forEach(FakeFields::checkUnicode);
    } else if (json instanceof List<?> items) {
      items.forEach(FakeFields::checkUnicode);
    } else if (json instanceof String text && !UTF_8.newEncoder().canEncode(text)) {
      throw FakeProblem.of(400, "request_malformed", "a string holds half of a surrogate pair");
    }
  }

  /** The client always sends seconds. */
  static Duration timeToLive(JsonObject body, int daysMax) throws MalformedResponseException {
    long seconds = Long.parseLong(body.optionalText("ttl").orElse("900s").replace("s", ""));
    return Duration.ofSeconds(inRange("ttl in seconds", seconds, daysMax * 86_400L));
  }

  /** Returns an ID as it was issued. A node ignores surrounding spaces and leading zeros. */
  static String printedId(String field, String text) {
    inRange("the length of " + field, text.length(), 200);
    return text.strip().replaceFirst("^0+(?=\\d+$)", "");
  }

  static void checkCompensation(String url, String body) {
    Matcher parts = URL.matcher(url);
    require(
        url.length() <= 500
            && parts.matches()
            && !MISLEADING_PATH.matcher(parts.group("path")).find(),
        "url must be like https://shop.example.com/undo, with up to 500 characters, and without"
            + " user info, a fragment or .. segments");
    if (parts.group("port") != null) {
      inRange("the port of url", Integer.parseInt(parts.group("port")), 65_535);
    }
    require(body.getBytes(UTF_8).length <= 2_048, "body has more than 2048 bytes");
  }
}
