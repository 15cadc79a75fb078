package io.tidemark.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class RingOutputTest {

  @Test
  void theRingKeepsTheLatestWholeLines() {
    RingOutput ring = new RingOutput(16);
    ring.write("one\n".getBytes(StandardCharsets.UTF_8), 0, 4);
    assertEquals("one\n", ring.text());
    for (String line : new String[] {"two\n", "three\n", "four\n", "five\n"}) {
      byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
      ring.write(bytes, 0, bytes.length);
    }
    assertEquals("four\nfive\n", ring.text());
    byte[] large = "0123456789\nabcdefghi\nxyz\n".getBytes(StandardCharsets.UTF_8);
    ring.write(large, 0, large.length);
    assertEquals("abcdefghi\nxyz\n", ring.text());
    ring.write('!');
    assertTrue(ring.text().endsWith("xyz\n!"), ring.text());
  }
}
