package io.tidemark.server;

import java.net.URLDecoder;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Reads the headers for a trace collector from OpenTelemetry's variables. They hold secrets. */
final class CollectorHeaders {

  static final String GENERAL = "OTEL_EXPORTER_OTLP_HEADERS";
  static final String TRACES = "OTEL_EXPORTER_OTLP_TRACES_HEADERS";

  private CollectorHeaders() {}

  /**
   * Returns the valid headers.
   *
   * @param warn gets a message for each other entry, without any of its text
   */
  static Map<String, String> read(Map<String, String> environment, Consumer<String> warn) {
    String variable = environment.getOrDefault(TRACES, "").isBlank() ? GENERAL : TRACES;
    String[] entries = environment.getOrDefault(variable, "").split(",", -1);
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (int i = 0; i < entries.length; i++) {
      if (!entries[i].isBlank() && !add(entries[i], headers)) {
        warn.accept(
            "entry %d of %s is ignored: it must be name=value, with a percent-encoded value, for a header that a client may set"
                .formatted(i + 1, variable));
      }
    }
    return headers;
  }

  private static boolean add(String entry, Map<String, String> headers) {
    String[] pair = entry.split("=", 2);
    if (pair.length < 2) {
      return false;
    }
    try {
      String name = pair[0].strip();
      // Unlike in a form, a plus is not a space. Base64 credentials contain it.
      String value = URLDecoder.decode(pair[1].strip().replace("+", "%2B"), StandardCharsets.UTF_8);
      var _ = HttpRequest.newBuilder().header(name, value); // Validates both.
      headers.put(name, value);
      return true;
    } catch (IllegalArgumentException _) {
      return false; // Its message quotes the secret.
    }
  }
}
