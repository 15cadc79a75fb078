package io.tidemark.node.cluster.start;

import io.tidemark.node.config.identity.ChecksummedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A record with sightings, stored as JSON with a version and a checksum. Thread-safe. */
final class SightingsFile<T extends Record> {

  private static final JsonMapper JSON =
      JsonMapper.builderWithJackson2Defaults()
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  /** The version that this code writes, and the highest that it reads. */
  private static final int VERSION = 1;

  private static final Pattern SERIAL = Pattern.compile("\"serial\":\\d+");

  private final ChecksummedFile file;
  private final Class<T> type;
  private String written = "";

  SightingsFile(Path path, Class<T> type) {
    this.file = new ChecksummedFile(path);
    this.type = type;
  }

  Path path() {
    return file.path();
  }

  /**
   * @return empty if the file does not exist
   * @throws IOException if it is damaged, or of a later version
   */
  Optional<T> read() throws IOException {
    Optional<String> text = file.read();
    if (text.isEmpty()) {
      return Optional.empty();
    }
    try {
      JsonNode content = JSON.readTree(text.get());
      int version = content.path("version").asInt(VERSION);
      if (version > VERSION) {
        throw new IOException(
            "%s is of version %d, and this node supports up to %d; upgrade this node"
                .formatted(path(), version, VERSION));
      }
      return Optional.ofNullable(JSON.treeToValue(content, type));
    } catch (JacksonException e) {
      throw new IOException("%s can't be parsed".formatted(path()), e);
    }
  }

  /**
   * Makes the content durable, unless only serial numbers have changed. Those rise all the time,
   * and would keep the disks of an idle cluster busy.
   */
  synchronized void write(T content) throws IOException {
    ObjectNode tree = JSON.valueToTree(content);
    String text = tree.put("version", VERSION) + "\n";
    String essence = SERIAL.matcher(text).replaceAll("");
    if (!essence.equals(written)) {
      file.write(text);
      written = essence;
    }
  }
}
