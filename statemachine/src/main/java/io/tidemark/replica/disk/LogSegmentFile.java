package io.tidemark.replica.disk;

import io.tidemark.encoding.EntryEncoding;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of one segment of Ratis' log: {@code RaftLog1}, then entries, then zeros up to the end
 * of the file. An entry is its length as a varint, a protobuf, and the CRC-32C over both ({@code
 * SegmentedRaftLogOutputStream}).
 */
public final class LogSegmentFile {

  /**
   * The maximum size of an entry including its framing. Never lower it: larger entries in existing
   * logs would become unreadable.
   */
  public static final int RECORD_BYTES_MAX = 2 * EntryEncoding.ENTRY_BYTES_MAX;

  private static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);
  private static final int VARINT_BYTES_MAX = 5;
  private static final int CHECKSUM_BYTES = Integer.BYTES;
  private static final byte[] ZEROS = new byte[8_192];

  private final byte[] bytes;
  private int endBytes;
  private long nextIndex;
  private long term;
  private @Nullable String damage;

  /** An intact entry. */
  private record Frame(int endBytes, LogEntryProto entry) {
    long index() {
      return entry.getIndex();
    }

    long term() {
      return entry.getTerm();
    }
  }

  private LogSegmentFile(byte[] bytes, long startIndex, long termBefore) {
    this.bytes = bytes;
    this.nextIndex = startIndex;
    this.term = termBefore;
  }

  /**
   * Reads the file up to the first damage.
   *
   * @param startIndex the index of the first entry
   * @param termBefore the term of the preceding entry
   * @param visitor receives the intact entries
   */
  static LogSegmentFile read(
      Path file, long startIndex, long termBefore, Consumer<LogEntryProto> visitor)
      throws IOException {
    LogSegmentFile segment = new LogSegmentFile(Files.readAllBytes(file), startIndex, termBefore);
    segment.damage = segment.readEntries(visitor);
    return segment;
  }

  /** Returns the intact prefix of the file. */
  byte[] intactBytes() {
    return Arrays.copyOf(bytes, endBytes);
  }

  /** Returns the offset after the last intact entry. */
  int endBytes() {
    return endBytes;
  }

  /** Returns the index after the last intact entry. */
  long nextIndex() {
    return nextIndex;
  }

  /** Returns the term of the last intact entry. */
  long term() {
    return term;
  }

  /** Describes the damage after the last intact entry; null if there is none. */
  @Nullable String damage() {
    return damage;
  }

  /** Returns whether a valid entry exists anywhere after the damage. */
  boolean hasEntryAfterDamage() {
    for (int at = endBytes; at < bytes.length; at++) {
      Frame frame = bytes[at] == 0 ? null : frameAt(at);
      if (frame != null && frame.index() >= nextIndex && frame.term() >= term) {
        return true;
      }
    }
    return false;
  }

  private @Nullable String readEntries(Consumer<LogEntryProto> visitor) {
    if (!Arrays.equals(bytes, 0, Math.min(bytes.length, HEADER.length), HEADER, 0, HEADER.length)) {
      return "it does not begin as a segment of the log";
    }
    endBytes = HEADER.length;
    while (endBytes < bytes.length && bytes[endBytes] != 0) {
      Frame frame = frameAt(endBytes);
      if (frame == null) {
        return "an entry is torn or was changed";
      }
      if (frame.index() != nextIndex || frame.term() < term) {
        return "entry %d of term %d was found where entry %d of term %d or later was expected"
            .formatted(frame.index(), frame.term(), nextIndex, term);
      }
      visitor.accept(frame.entry());
      endBytes = frame.endBytes();
      term = frame.term();
      nextIndex++;
    }
    int garbageOffset = firstAfterZeros(endBytes);
    return garbageOffset == bytes.length
        ? null
        : "there is data after its last entry, at byte " + garbageOffset;
  }

  /**
   * Skips the zeros that Ratis preallocates after the last entry. They span megabytes, so they are
   * compared in blocks.
   */
  private int firstAfterZeros(int begin) {
    for (int at = begin; at < bytes.length; at += ZEROS.length) {
      int end = Math.min(at + ZEROS.length, bytes.length);
      int mismatch = Arrays.mismatch(bytes, at, end, ZEROS, 0, end - at);
      if (mismatch >= 0) {
        return at + mismatch;
      }
    }
    return bytes.length;
  }

  /** Returns the entry at this offset, or null if there is none. */
  private @Nullable Frame frameAt(int begin) {
    int at = begin;
    long length = 0;
    do {
      if (at == bytes.length || at - begin == VARINT_BYTES_MAX) {
        return null;
      }
      length |= (long) (bytes[at] & 0x7f) << (7 * (at - begin));
    } while (bytes[at++] < 0);
    long end = at + length;
    if (length > RECORD_BYTES_MAX || end + CHECKSUM_BYTES > bytes.length) {
      return null;
    }
    CRC32C crc = new CRC32C();
    crc.update(bytes, begin, (int) end - begin);
    if ((int) crc.getValue() != ByteBuffer.wrap(bytes).getInt((int) end)) {
      return null;
    }
    try {
      LogEntryProto entry =
          LogEntryProto.parseFrom(CodedInputStream.newInstance(bytes, at, (int) length));
      return new Frame((int) end + CHECKSUM_BYTES, entry);
    } catch (IOException e) {
      // The checksum matches but the bytes don't parse, so they were never an entry of this log.
      return null;
    }
  }
}
