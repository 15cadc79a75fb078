package io.tidemark.tools.ship;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

final class KafkaOptionsTest {

  @Test
  void thePropertiesAreReadAsKafkaReadsThem(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("client.properties");
    Files.writeString(file, "# für Kafka\nssl.key.password=Größe\\u20ac\n", ISO_8859_1);

    KafkaOptions options =
        CommandLine.populateCommand(new KafkaOptions(), "--kafka-config", file.toString());

    assertEquals(Map.of("ssl.key.password", "Größe€"), options.settings());
  }
}
