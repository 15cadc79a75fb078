package io.tidemark.replica.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.tidemark.core.value.LogPosition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurabilityMarkerTest {

  private static final DurabilityMarker MARKER =
      new DurabilityMarker(
          "7f3c0a52-1c7e-4e0a-9d0b-3c1b5a8e2f10",
          new LogPosition(3, 400_000),
          new LogPosition(4, 412_345),
          new StoredConfiguration(399_999, "0badcafe"));

  @TempDir Path home;

  @Test
  void aMarkerRoundTrips() {
    assertEquals(MARKER, DurabilityMarker.decode(MARKER.encode()));
    DurabilityMarker nothing = DurabilityMarker.empty(MARKER.clusterId());
    assertEquals(nothing, DurabilityMarker.decode(nothing.encode()));
  }

  @Test
  void aMarkerOfVersion1IsRead() {
    String body =
        """
        tidemark witness 1
        cluster 7f3c0a52-1c7e-4e0a-9d0b-3c1b5a8e2f10
        snapshot 3 400000
        applied 4 412345
        configuration 399999
        """;
    DurabilityMarker read = DurabilityMarker.decode(sealed(body));
    assertEquals(
        new DurabilityMarker(
            MARKER.clusterId(),
            MARKER.snapshot(),
            MARKER.applied(),
            new StoredConfiguration(399_999, "")),
        read);
  }

  @Test
  void aMarkerOfALaterVersionIsRefusedWithAnUpgradeHint() {
    byte[] later = sealed("tidemark witness 3\nand more\n");
    IllegalArgumentException refusal =
        assertThrows(IllegalArgumentException.class, () -> DurabilityMarker.decode(later));
    assertEquals(
        "of version 3, and this node knows up to 2; upgrade this node", refusal.getMessage());
  }

  private static byte[] sealed(String body) {
    CRC32C crc = new CRC32C();
    crc.update(body.getBytes(StandardCharsets.US_ASCII));
    return "%scrc32c %08x\n".formatted(body, crc.getValue()).getBytes(StandardCharsets.US_ASCII);
  }

  @Test
  void aMarkerWithAnyBitFlippedIsRejected() {
    byte[] good = MARKER.encode();
    for (int bit = 0; bit < good.length * 8; bit++) {
      byte[] flipped = good.clone();
      flipped[bit / 8] ^= (byte) (1 << bit % 8);
      assertThrows(
          IllegalArgumentException.class, () -> DurabilityMarker.decode(flipped), "bit " + bit);
    }
  }

  @Test
  void aTruncatedMarkerIsRejected() {
    byte[] good = MARKER.encode();
    for (int length = 0; length < good.length; length++) {
      byte[] torn = Arrays.copyOf(good, length);
      assertThrows(IllegalArgumentException.class, () -> DurabilityMarker.decode(torn));
    }
  }

  @Test
  void theFileKeepsTheLastUpdateAndLeavesNoTemporaryFile() throws Exception {
    Path file = home.resolve("witness");
    DurabilityMarkerFile written = DurabilityMarkerFile.open(file);
    assertNull(written.marker());
    assertThrows(IllegalStateException.class, () -> written.update(last -> last));
    written.begin(MARKER);
    written.update(last -> last.withApplied(new LogPosition(5, 500_000)));
    DurabilityMarker read = DurabilityMarkerFile.open(file).marker();
    assertEquals(MARKER.withApplied(new LogPosition(5, 500_000)), read);
    try (var files = Files.list(home)) {
      assertEquals(1, files.count());
    }
  }

  @Test
  void anUnchangedMarkerIsNotWritten() throws Exception {
    Path file = home.resolve("witness");
    DurabilityMarkerFile written = DurabilityMarkerFile.open(file);
    written.begin(MARKER);
    Files.delete(file);
    written.update(last -> last.withSnapshot(MARKER.snapshot()));
    assertEquals(false, Files.exists(file));
  }

  @Test
  void theErrorForATornFileNamesTheFile() throws IOException {
    Path file = home.resolve("witness");
    Files.writeString(file, "tidemark witness 1\n");
    IOException thrown = assertThrows(IOException.class, () -> DurabilityMarkerFile.open(file));
    assertEquals(
        file + " is not a durability marker, or its checksum does not match", thrown.getMessage());
  }
}
