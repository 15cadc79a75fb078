package io.tidemark.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Sha256;
import io.tidemark.replica.apply.AppliedEntry;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class ChainLinkTest {

  private static final long NUMBER = 7;
  private static final String HASH = "ab".repeat(Sha256.BYTES);
  private static final BaseRef BASE = new BaseRef(3, 40, -2, 1_000, 5, "0123456789abcdef");
  private static final Segment SEGMENT =
      segment(
          entry(50, AppliedEntry.Kind.CONFIGURATION, "members"),
          entry(51, AppliedEntry.Kind.COMMANDS, "commands"),
          entry(52, AppliedEntry.Kind.EMPTY, ""));
  private static final List<ChainLink> LINKS = List.of(SEGMENT, segment(), new Fence(NUMBER, HASH));

  @Test
  void aLinkIsReadAsItWasWritten() {
    LINKS.forEach(link -> assertEquals(link, ChainLink.decode(NUMBER, link.encode())));
  }

  @Test
  void onlyAFenceHasTheSizeOfAFence() {
    LINKS.forEach(link -> assertEquals(link instanceof Fence, link.encode().length == Fence.BYTES));
  }

  @Test
  void everyChangedByteAndEveryTruncationIsDetected() {
    for (ChainLink link : LINKS) {
      byte[] whole = link.encode();
      for (int i = 0; i < whole.length; i++) {
        byte[] changed = whole.clone();
        changed[i] ^= 1;
        assertBroken("is corrupt", changed);
        assertBroken("is corrupt", Arrays.copyOf(whole, i));
      }
    }
  }

  @Test
  void aLinkUnderAnotherNumberIsRefused() {
    assertBroken("another number", new Fence(NUMBER + 1, HASH).encode());
  }

  @Test
  void aLaterFormatAsksForALaterVersion() {
    byte[] bytes = SEGMENT.encode();
    bytes["TIDEARCH".length()]++;
    assertBroken("needs a later version", withChecksum(bytes));
  }

  @Test
  void randomChangesUnderAValidChecksumAreDecodedOrRefusedByName() {
    Random random = new Random(1);
    byte[] whole = SEGMENT.encode();
    for (int round = 0; round < 5_000; round++) {
      byte[] bytes =
          Arrays.copyOf(whole, whole.length + (round % 4 == 0 ? random.nextInt(-150, 9) : 0));
      for (int changes = random.nextInt(4); changes > 0; changes--) {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      }
      try {
        ChainLink link = ChainLink.decode(NUMBER, withChecksum(bytes));
        assertEquals(link, ChainLink.decode(NUMBER, link.encode()));
      } catch (BrokenArchiveException e) {
        assertTrue(e.toString().contains(ArchiveKeys.segment(NUMBER)), e::toString);
      }
    }
  }

  @Test
  void aSegmentHasNoGaps() {
    assertThrows(
        IllegalArgumentException.class, () -> segment(entry(51, AppliedEntry.Kind.EMPTY, "")));
  }

  @Test
  void keysCarryTheirNumbers() {
    assertEquals(OptionalLong.of(NUMBER), ArchiveKeys.numberOf(ArchiveKeys.segment(NUMBER)));
    assertEquals(OptionalLong.of(3), ArchiveKeys.firstSegmentOf(BASE.key()));
    for (String other : List.of(BASE.key(), "segments/7", "segments/" + "9".repeat(20))) {
      assertEquals(OptionalLong.empty(), ArchiveKeys.numberOf(other));
    }
  }

  private static Segment segment(ArchivedEntry... entries) {
    Segment.Author author = new Segment.Author("archive", "cluster", 2, -9);
    return new Segment(NUMBER, HASH, author, 6, BASE, 800, 50, List.of(entries));
  }

  private static ArchivedEntry entry(long index, AppliedEntry.Kind kind, String content) {
    byte[] bytes = content.getBytes(StandardCharsets.UTF_8);
    return new ArchivedEntry(new AppliedEntry(new LogPosition(2, index), kind, bytes), -index);
  }

  private static byte[] withChecksum(byte[] bytes) {
    int end = bytes.length - Sha256.BYTES;
    return ByteBuffer.wrap(bytes)
        .put(end, Sha256.begin().digest(Arrays.copyOf(bytes, end)))
        .array();
  }

  private static void assertBroken(String expected, byte[] bytes) {
    String message =
        assertThrows(BrokenArchiveException.class, () -> ChainLink.decode(NUMBER, bytes))
            .toString();
    assertTrue(message.contains(expected), message);
  }
}
