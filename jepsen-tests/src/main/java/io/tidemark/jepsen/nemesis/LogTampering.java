package io.tidemark.jepsen.nemesis;

import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.replica.disk.LogSegment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;

/** Modifies ciphertexts in a stopped node's log so that only decryption can notice it. */
final class LogTampering {
  private static final int SEGMENT_HEADER_BYTES = "RaftLog1".length();

  /** The marker and the wrapped key, which precede an entry's ciphertext. */
  private static final int ENTRY_HEADER_BYTES = 2 + WrappedKey.BYTES;

  private LogTampering() {}

  /** Returns the index of the first encrypted entry after another index. */
  static OptionalLong firstEncrypted(Path directory, long after) {
    try {
      for (LogSegment segment : LogSegment.list(directory)) {
        for (LogEntryProto entry : entries(segment)) {
          if (entry.getIndex() > after && LogSegment.keyOf(entry) != null) {
            return OptionalLong.of(entry.getIndex());
          }
        }
      }
      return OptionalLong.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Flips a bit of an entry's ciphertext and corrects the entry's CRC. A second call undoes it.
   *
   * @param bit any number that is not negative; it wraps around
   */
  static void flip(Path directory, long index, int bit) {
    try {
      for (LogSegment segment : LogSegment.list(directory)) {
        int offset = SEGMENT_HEADER_BYTES;
        for (LogEntryProto entry : entries(segment)) {
          if (entry.getIndex() == index) {
            overwrite(segment.file(), offset, flipped(entry, bit));
            return;
          }
          offset += framedBytes(entry) + Integer.BYTES;
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    throw new IllegalStateException("%s has no entry %d".formatted(directory, index));
  }

  private static List<LogEntryProto> entries(LogSegment segment) throws IOException {
    List<LogEntryProto> entries = new ArrayList<>();
    segment.forEach(entries::add);
    return entries;
  }

  private static LogEntryProto flipped(LogEntryProto entry, int bit) {
    byte[] stored = entry.getStateMachineLogEntry().getLogData().toByteArray();
    int at = ENTRY_HEADER_BYTES + bit / Byte.SIZE % (stored.length - ENTRY_HEADER_BYTES);
    stored[at] ^= (byte) (1 << (bit % Byte.SIZE));
    LogEntryProto.Builder changed = entry.toBuilder();
    changed.getStateMachineLogEntryBuilder().setLogData(ByteString.copyFrom(stored));
    return changed.build();
  }

  /** Returns the size of an entry with its length, which is what the CRC covers. */
  private static int framedBytes(LogEntryProto entry) {
    return CodedOutputStream.computeMessageSizeNoTag(entry);
  }

  private static void overwrite(Path file, int offset, LogEntryProto entry) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    int size = framedBytes(entry);
    CodedOutputStream.newInstance(bytes, offset, size).writeMessageNoTag(entry);
    CRC32C crc = new CRC32C();
    crc.update(bytes, offset, size);
    ByteBuffer.wrap(bytes).putInt(offset + size, (int) crc.getValue());
    Files.write(file, bytes);
  }
}
