package io.tidemark.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.importer.ContainerMemory.Usage;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ServerCommandTest {

  @Test
  void onlyAContainerBelowTheDefaultSizeGetsAWarning() {
    assertEquals(List.of(), ServerCommand.memoryWarnings(Optional.empty()));
    assertEquals(List.of(), ServerCommand.memoryWarnings(Optional.of(new Usage(768 << 20, 0))));
    assertEquals(
        List.of(
            "the container's memory limit is 384 MiB, so the node may refuse large uploads or be"
                + " killed under load; raise it to at least 768 MiB"),
        ServerCommand.memoryWarnings(Optional.of(new Usage(384 << 20, 0))));
  }
}
