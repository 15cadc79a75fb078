package io.tidemark.tools.ship;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.nimbusds.jose.JOSEException;
import io.tidemark.tools.Modes;
import io.tidemark.tools.event.EventChainSample;
import io.tidemark.tools.event.EventFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DirectoryTargetTest {

  @TempDir private Path folder;
  private boolean silent = true;

  private String signature(String event) {
    if (silent) {
      throw new UncheckedIOException(new IOException("no node answers"));
    }
    return "signed " + event;
  }

  @Test
  void aDayThatCanNotBeSignedYetIsNotWrittenTwice() throws IOException, JOSEException {
    EventChainSample sample = new EventChainSample("2026-12-22T23:59:59Z", "2026-12-23T00:00:01Z");
    List<ShippedEvent> events = new ArrayList<>();
    for (String line : sample.lines(0, 2).lines().toList()) {
      events.add(ShippedEvent.of(line));
    }
    Path shipped = folder.resolve("shipped");
    try (DirectoryTarget target = new DirectoryTarget(shipped, this::signature)) {
      assertThrows(IOException.class, () -> target.put("", events, sample.id(1)));
      assertEquals(sample.id(0), target.last());
      silent = false;
      target.put(target.last(), events.subList(1, 2), sample.id(1));
    }
    Modes.assertPrivate(shipped);
    try (BufferedReader past = EventFile.reader(shipped.resolve("events-2026-12-22.jsonl.gz"))) {
      assertEquals(
          List.of(events.getFirst().line(), "signed " + sample.id(0)), past.lines().toList());
    }
  }
}
