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
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLParser;
import tools.jackson.dataformat.yaml.YAMLSchema;

/**
 * Flattens a YAML file into settings and records the line of each. {@code limits: {hold_millis_max:
 * 1000}} becomes the setting {@code limits.hold_millis_max}. Lists become comma-separated values,
 * and peers written as a map or a list become {@code n1=h:p,n2=h:p}.
 */
final class YamlSettings {
  private static final long FILE_BYTES_MAX = 1 << 20;
  private static final YAMLFactory YAML =
      YAMLFactory.builder()
          .yamlSchema(YAMLSchema.CORE)
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .build();

  /** These leave a value's text as it is. */
  private static final Pattern PLAIN_TAG =
      Pattern.compile("!|tag:yaml.org,2002:(str|int|float|bool|null|map|seq)");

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
    JsonToken first = next(parser);
    if (first == null) {
      return;
    }
    if (first != JsonToken.START_OBJECT) {
      throw new StreamReadException(parser, "a configuration is a list of 'key: value' lines");
    }
    object(parser, "");
    if (next(parser) != null) {
      throw new StreamReadException(parser, "a configuration is one YAML document");
    }
  }

  private void object(JsonParser parser, String prefix) throws IOException {
    while (next(parser) == JsonToken.PROPERTY_NAME) {
      String path = prefix + parser.currentName();
      String origin = file + ":" + parser.currentTokenLocation().getLineNr();
      JsonToken value = next(parser);
      if (path.equals(Settings.PEERS.path()) && value.isStructStart()) {
        put(path, peers(parser, value, origin), origin);
      } else if (LISTS.contains(path) && value == JsonToken.START_ARRAY) {
        put(path, list(parser, path, origin), origin);
      } else if (SECTIONS.contains(path) && value == JsonToken.START_OBJECT) {
        object(parser, path + ".");
      } else {
        scalar(parser, path, value, origin);
      }
    }
  }

  /** Jackson would return an alias as its anchor's name, and drop a tag such as {@code !env}. */
  private static JsonToken next(JsonParser parser) {
    JsonToken token = parser.nextToken();
    YAMLParser yaml = (YAMLParser) parser;
    if (yaml.isCurrentAlias()) {
      throw new StreamReadException(
          parser, "the alias *%s is not supported; repeat its value".formatted(yaml.getString()));
    }
    String tag = yaml.getRawTag();
    if (tag != null && !PLAIN_TAG.matcher(tag).matches()) {
      throw new StreamReadException(
          parser, "the tag %s is not supported; write the value itself".formatted(tag));
    }
    return token;
  }

  /** The parser doesn't know that {@code a.b} and {@code b} below {@code a} are the same. */
  private void put(String path, String value, String origin) {
    GivenValue earlier = settings.put(path, new GivenValue(value, origin));
    if (earlier != null) {
      errors.add("%s (%s) is also set at %s; keep one".formatted(path, origin, earlier.origin()));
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
      put(path, parser.getString().strip(), origin);
    }
  }

  private String list(JsonParser parser, String path, String origin) throws IOException {
    List<String> values = new ArrayList<>();
    while (next(parser) != JsonToken.END_ARRAY) {
      if (parser.currentToken().isStructStart()) {
        parser.skipChildren();
        errors.add("%s (%s) must be a list of single values".formatted(path, origin));
      } else if (parser.currentToken() == JsonToken.VALUE_NULL) {
        errors.add("%s (%s) has an entry without a value; remove it".formatted(path, origin));
      } else {
        values.add(parser.getString());
      }
    }
    return String.join(",", values);
  }

  private String peers(JsonParser parser, JsonToken start, String origin) throws IOException {
    List<String> peers = new ArrayList<>();
    String name = "";
    for (JsonToken token = next(parser);
        token != JsonToken.END_ARRAY && token != JsonToken.END_OBJECT;
        token = next(parser)) {
      if (token == JsonToken.PROPERTY_NAME) {
        name = parser.currentName();
      } else if (token.isStructStart() || token == JsonToken.VALUE_NULL) {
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
