package io.tidemark.replica.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.LogPosition;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredLogTest {

  private static final int PADDING = 5_000;

  @TempDir Path current;

  @Test
  void anIntactLogIsReadToItsEnd() throws IOException {
    finished(1, 10);
    open(11, 20, PADDING);
    StoredLog log = StoredLog.read(current, -1);
    assertTrue(log.isIntact());
    assertEquals(new LogPosition(3, 20), log.last());
  }

  @Test
  void aMissingLogIsEmpty() throws IOException {
    assertEquals(LogPosition.NOTHING, StoredLog.read(current.resolve("none"), -1).last());
    assertEquals(LogPosition.NOTHING, StoredLog.read(current, -1).last());
  }

  @Test
  void aTornTailOfTheOpenSegmentIsTruncatedAtAnyOffset() throws IOException {
    byte[] whole = segment(1, 6);
    int lastWhole = segment(1, 5).length;
    for (int torn = lastWhole + 1; torn < whole.length; torn++) {
      Path file = write("log_inprogress_1", Arrays.copyOf(whole, torn), PADDING);
      StoredLog log = StoredLog.read(current, -1);
      assertFalse(log.isIntact());
      assertEquals(new LogPosition(3, 5), log.last());
      log.repair();
      assertEquals(lastWhole, Files.size(file));
      assertTrue(StoredLog.read(current, -1).isIntact());
    }
  }

  /**
   * Otherwise a node that was killed would acknowledge entries that are only in the page cache.
   * After a failed write even fsync doesn't help, so the segment is copied to a new file.
   */
  @Test
  void theOpenSegmentIsRewrittenBeforeItIsUsed() throws IOException {
    List<Path> fsynced = new ArrayList<>();
    Path finished = finished(1, 10);
    Path open = write("log_inprogress_11", segment(11, 15), PADDING);
    Path interrupted = write("log_inprogress_11.tmp", segment(11, 12), 0);
    Object before = fileKey(open);
    StoredLog log = StoredLog.read(current, -1);
    Files.write(open, new byte[0]); // The page cache lost the data after it was read.
    log.repair(fsynced::add);
    assertNotEquals(before, fileKey(open));
    assertArrayEquals(segment(11, 15), Files.readAllBytes(open));
    assertEquals(List.of(finished), fsynced);
    assertFalse(Files.exists(interrupted));
  }

  @Test
  void aStrayByteAfterTheEndIsDetectedAtAnyOffset() throws IOException {
    byte[] whole = segment(1, 6);
    int padding = 20_000;
    for (int behind : List.of(1, 8_191, 8_192, 8_193, 16_384, padding - 1)) {
      byte[] written = Arrays.copyOf(whole, whole.length + padding);
      written[whole.length + behind] = 1;
      Path file = write("log_inprogress_1", written, 0);
      StoredLog log = StoredLog.read(current, -1);
      assertFalse(log.isIntact());
      log.repair();
      assertArrayEquals(whole, Files.readAllBytes(file));
    }
  }

  @Test
  void anOpenSegmentWithoutEntriesIsDeleted() throws IOException {
    finished(1, 10);
    for (byte[] begun : List.of(new byte[0], new byte[] {'R', 'a'}, segment(11, 10))) {
      write("log_inprogress_11", begun, PADDING);
      StoredLog log = StoredLog.read(current, -1);
      assertEquals(new LogPosition(3, 10), log.last());
      log.repair();
      assertFalse(Files.exists(current.resolve("log_inprogress_11")));
    }
  }

  @Test
  void anyBitFlippedBeforeTheLastEntryIsCorruption() throws IOException {
    byte[] whole = segment(1, 6);
    int lastWhole = segment(1, 5).length;
    for (int bit = 0; bit < lastWhole * 8; bit++) {
      byte[] flipped = whole.clone();
      flipped[bit / 8] ^= (byte) (1 << bit % 8);
      write("log_inprogress_1", flipped, PADDING);
      assertThrows(DamagedLogException.class, () -> StoredLog.read(current, -1), "bit " + bit);
    }
  }

  @Test
  void anyBitFlippedOrByteLostInAClosedSegmentIsCorruption() throws IOException {
    byte[] whole = segment(1, 6);
    for (int bit = 0; bit < whole.length * 8; bit++) {
      byte[] flipped = whole.clone();
      flipped[bit / 8] ^= (byte) (1 << bit % 8);
      write("log_1-6", flipped, 0);
      assertThrows(DamagedLogException.class, () -> StoredLog.read(current, -1), "bit " + bit);
    }
    for (int length = 0; length < whole.length; length++) {
      write("log_1-6", Arrays.copyOf(whole, length), 0);
      assertThrows(DamagedLogException.class, () -> StoredLog.read(current, -1));
    }
  }

  @Test
  void aGapIsCorruptionUnlessASnapshotCoversTheLeftoversOfAnInterruptedPurge() throws IOException {
    finished(1, 10);
    finished(21, 30);
    open(31, 40, 0);
    assertThrows(DamagedLogException.class, () -> StoredLog.read(current, -1));
    assertThrows(DamagedLogException.class, () -> StoredLog.read(current, 9));
    StoredLog log = StoredLog.read(current, 25);
    assertFalse(log.isIntact());
    assertEquals(new LogPosition(3, 40), log.last());
    log.repair();
    assertFalse(Files.exists(current.resolve("log_1-10")));
    assertTrue(StoredLog.read(current, -1).isIntact());
  }

  @Test
  void anOpenLogThatEndsBeforeTheSnapshotIsDeleted() throws IOException {
    finished(1, 10);
    open(11, 20, PADDING);
    StoredLog.read(current, 20).repair();
    assertIntactUpTo(20);

    StoredLog log = StoredLog.read(current, 21);
    assertFalse(log.isIntact());
    log.repair();

    assertEquals(List.of(), LogSegment.list(current));
  }

  /**
   * A truncation deletes later segments, newest first, then shortens and renames the segment that
   * it starts in. A closed segment that was shortened but not renamed looks like one that lost
   * acknowledged entries.
   */
  @Test
  void anInterruptedTruncationIsReportedOnlyIfIndistinguishableFromCorruption() throws IOException {
    finished(1, 10);
    Path cut = finished(11, 20);
    Path later = finished(21, 30);
    open(31, 40, PADDING);
    Files.delete(current.resolve("log_inprogress_31"));
    assertIntactUpTo(30);
    Files.delete(later);
    assertIntactUpTo(20);
    write("log_11-20", segment(11, 14), 0);
    assertThrows(DamagedLogException.class, () -> StoredLog.read(current, -1));
    Files.move(cut, current.resolve("log_11-14"));
    assertIntactUpTo(14);
    open(15, 20, PADDING);
    open(15, 17, 0);
    assertIntactUpTo(17);
  }

  private void assertIntactUpTo(long index) throws IOException {
    StoredLog log = StoredLog.read(current, -1);
    assertTrue(log.isIntact());
    assertEquals(new LogPosition(3, index), log.last());
  }

  @Test
  void aTermBelowThatOfTheLogIsCorruption() throws IOException {
    Path meta = current.resolve("raft-meta");
    Files.writeString(meta, "#\nterm=7\nvotedFor=n1\n");
    StoredTerm.require(meta, 7);
    assertThrows(DamagedLogException.class, () -> StoredTerm.require(meta, 8));
    for (String garbled : List.of("", "term=7\n", "votedFor=n1\n", "term=x\nvotedFor=n1\n")) {
      Files.writeString(meta, garbled);
      assertThrows(DamagedLogException.class, () -> StoredTerm.require(meta, 0), garbled);
    }
  }

  private static Object fileKey(Path file) throws IOException {
    return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
  }

  private Path finished(long first, long last) throws IOException {
    return write("log_%d-%d".formatted(first, last), segment(first, last), 0);
  }

  private void open(long first, long last, int padding) throws IOException {
    write("log_inprogress_" + first, segment(first, last), padding);
  }

  /** Overwrites in place, because ext4 flushes a file that is emptied and written again. */
  private Path write(String name, byte[] bytes, int padding) throws IOException {
    Path path = current.resolve(name);
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      file.write(Arrays.copyOf(bytes, bytes.length + padding));
      file.setLength(file.getFilePointer());
    }
    return path;
  }

  /** As Ratis writes it. */
  private static byte[] segment(long first, long last) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write("RaftLog1".getBytes(StandardCharsets.US_ASCII));
    for (long index = first; index <= last; index++) {
      ByteArrayOutputStream framed = new ByteArrayOutputStream();
      entry(index).writeDelimitedTo(framed);
      CRC32C crc = new CRC32C();
      crc.update(framed.toByteArray());
      framed.writeTo(out);
      out.write(ByteBuffer.allocate(Integer.BYTES).putInt((int) crc.getValue()).array());
    }
    return out.toByteArray();
  }

  /** Long enough for a length of two bytes. */
  private static LogEntryProto entry(long index) {
    return LogEntryProto.newBuilder()
        .setTerm(3)
        .setIndex(index)
        .setStateMachineLogEntry(
            StateMachineLogEntryProto.newBuilder()
                .setLogData(ByteString.copyFromUtf8("x".repeat(150))))
        .build();
  }
}
