package io.tidemark.jepsen.checker;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The model of a namespace rule: a string with a generation that each change increments, and
 * compare-and-set on that generation. Writing the current value changes nothing, so a write can be
 * retried after a lost response. Generation 0 means that the rule does not exist.
 */
record VersionedRegister(long generation, String text) {

  static final VersionedRegister NOTHING = new VersionedRegister(0, "");

  /**
   * One call.
   *
   * @param expected the expected generation of a compare-and-set; 0 otherwise
   * @param written the value to write
   * @param response the response; null if the outcome is unknown
   */
  record Call(String f, long expected, String written, @Nullable JsonNode response) {

    boolean isChange() {
      return !f.equals("read");
    }
  }

  /** Returns the register after the call, or null if the call's response is impossible. */
  @Nullable VersionedRegister after(Call call) {
    JsonNode response = call.response();
    return switch (call.f()) {
      case "read" -> response == null || isSeenBy(response) ? this : null;
      case "write" -> changed(call.written(), response);
      case "cas" -> {
        boolean held = call.expected() == generation;
        if (response != null && response.path("held").asBoolean() != held) {
          yield null;
        }
        yield held ? changed(call.written(), response) : this;
      }
      default -> throw new IllegalArgumentException("a register has no " + call.f());
    };
  }

  private boolean isSeenBy(JsonNode response) {
    return response.path("generation").asLong() == generation
        && response.path("text").asString().equals(text);
  }

  private @Nullable VersionedRegister changed(String written, @Nullable JsonNode response) {
    boolean unchanged = generation > 0 && written.equals(text);
    VersionedRegister next = unchanged ? this : new VersionedRegister(generation + 1, written);
    return response == null || response.path("generation").asLong() == next.generation()
        ? next
        : null;
  }
}
