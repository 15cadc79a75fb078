package io.tidemark.node.config;

import io.tidemark.node.support.UnicodeText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.dataformat.yaml.YAMLFactory;

/**
 * Flattens a YAML file into settings and records the line of each. {@code limits: {hold_millis_max:
 * 1000}} becomes the setting {@code limits.hold_millis_max}. Lists become comma-separated values,
 * and peers written as a map or a list become {@code n1=h:p,n2=h:p}.
 */
final class YamlSettings {
  private static final long FILE_BYTES_MAX = 1 << 20;
  private static final YAMLFactory YAML =
      YAMLFactory.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

  private static final Set<String> SECTIONS = Settings.sections();
  private static final Set<String> LISTS =
      Set.of(Settings.CORS_ORIGINS.path(), Settings.TRUSTED_PROXIES.path());

  /** The names whose values are validated here. */
  private static final Set<String> KNOWN =
      Stream.concat(SECTIONS.stream(), Settings.all().stream().map(Setting::path))
          .collect(Collectors.toUnmodifiableSet());

  private final Path file;
  private final List<String> errors;
  private final Map<String, GivenValue> settings = new LinkedHashMap<>();

  private YamlSettings(Path file, List<String> errors) {
    this.file = file;
    this.errors = errors;
  }

  /**
   * Reads a file.
   *
   * @param errors receives one line for each part that can't be read as settings
   * @return the settings, including unknown ones; empty if the file can't be read to its end, in
   *     which case missing settings can't be determined
   */
  static Optional<Map<String, GivenValue>> read(Path file, List<String> errors) {
    YamlSettings reading = new YamlSettings(file, errors);
    try {
      if (Files.isDirectory(file)) {
        errors.add("%s is a directory; name a file".formatted(file));
        return Optional.empty();
      }
      if (Files.size(file) > FILE_BYTES_MAX) {
        errors.add(
            "%s is larger than %d bytes: not a configuration".formatted(file, FILE_BYTES_MAX));
        return Optional.empty();
      }
      byte[] bytes = Files.readAllBytes(file);
      String text = UnicodeText.decode(bytes);
      if (!UnicodeText.isValid(new ByteArrayInputStream(bytes), UnicodeText.charset(bytes))) {
        int invalid = text.indexOf(UnicodeText.REPLACEMENT);
        errors.add(
            "%s:%d: there is a character that is not in UTF-8; save the file as UTF-8"
                .formatted(file, text.substring(0, invalid + 1).lines().count()));
        return Optional.empty();
      }
      try (JsonParser parser = YAML.createParser(ObjectReadContext.empty(), text)) {
        reading.document(parser);
      }
      return Optional.of(reading.settings);
    } catch (JacksonException e) {
      int line = e.getLocation() == null ? 1 : e.getLocation().getLineNr();
      errors.add("%s:%d: %s".formatted(file, line, oneLine(e.getOriginalMessage())));
    } catch (NoSuchFileException e) {
      errors.add("%s: there is no such file; check --config or TIDEMARK_CONFIG".formatted(file));
    } catch (IOException e) {
      errors.add("%s can't be read: %s".formatted(file, e));
    }
    return Optional.empty();
  }

  private void document(JsonParser parser) throws IOException {
    JsonToken first = parser.nextToken();
    if (first == null) {
      return;
    }
    if (first != JsonToken.START_OBJECT) {
      throw new StreamReadException(parser, "a configuration is a list of 'key: value' lines");
    }
    object(parser, "");
    if (parser.nextToken() != null) {
      throw new StreamReadException(parser, "a configuration is one YAML document");
    }
  }

  private void object(JsonParser parser, String prefix) throws IOException {
    while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
      String path = prefix + parser.currentName();
      String origin = file + ":" + parser.currentTokenLocation().getLineNr();
      JsonToken value = parser.nextToken();
      if (path.equals(Settings.PEERS.path()) && value.isStructStart()) {
        settings.put(path, new GivenValue(peers(parser, value, origin), origin));
      } else if (LISTS.contains(path) && value == JsonToken.START_ARRAY) {
        settings.put(path, new GivenValue(list(parser, path, origin), origin));
      } else if (SECTIONS.contains(path) && value == JsonToken.START_OBJECT) {
        object(parser, path + ".");
      } else {
        scalar(parser, path, value, origin);
      }
    }
  }

  private void scalar(JsonParser parser, String path, JsonToken value, String origin)
      throws IOException {
    if (!KNOWN.contains(path)) {
      parser.skipChildren();
      settings.put(path, new GivenValue("", origin));
    } else if (value.isStructStart()) {
      parser.skipChildren();
      errors.add("%s (%s) must be a single value, not a list or a map".formatted(path, origin));
    } else if (value == JsonToken.VALUE_NULL || parser.getString().isBlank()) {
      errors.add("%s (%s) has no value; give it one or remove the line".formatted(path, origin));
    } else if (SECTIONS.contains(path)) {
      errors.add(
          "%s (%s) must have 'key: value' lines below it, not a value".formatted(path, origin));
    } else {
      settings.put(path, new GivenValue(parser.getString().strip(), origin));
    }
  }

  private String list(JsonParser parser, String path, String origin) throws IOException {
    List<String> values = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      if (parser.currentToken().isStructStart()) {
        parser.skipChildren();
        errors.add("%s (%s) must be a list of single values".formatted(path, origin));
      } else {
        values.add(parser.getString());
      }
    }
    return String.join(",", values);
  }

  private String peers(JsonParser parser, JsonToken start, String origin) throws IOException {
    List<String> peers = new ArrayList<>();
    String name = "";
    for (JsonToken token = parser.nextToken();
        token != JsonToken.END_ARRAY && token != JsonToken.END_OBJECT;
        token = parser.nextToken()) {
      if (token == JsonToken.PROPERTY_NAME) {
        name = parser.currentName();
      } else if (token.isStructStart()) {
        parser.skipChildren();
        errors.add(
            "peers (%s) must be 'name: host:port' lines or a list of name=host:port"
                .formatted(origin));
      } else {
        peers.add(
            start == JsonToken.START_OBJECT ? name + "=" + parser.getString() : parser.getString());
      }
    }
    return String.join(",", peers);
  }

  private static String oneLine(String text) {
    // The parser's message has the context first, then the location, then the problem.
    return text.replaceFirst("(?s)^while .*\\R(?=\\S)", "")
        .replaceFirst("(?s)\\s+in '?(reader|string)'?, line .*", "")
        .replaceFirst(
            "^expected '?<.*", "this line does not fit here; check its indentation and quotes")
        .replaceFirst(", but (got|found) '?<[^>]*>'?", "")
        .replaceFirst("\\s*\\([^()]*`.*", "")
        .replaceAll("\\s*\\R\\s*", " ");
  }
}
