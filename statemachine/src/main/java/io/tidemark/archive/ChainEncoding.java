package io.tidemark.archive;

import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Sha256;
import io.tidemark.replica.apply.AppliedEntry;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

/**
 * The bytes of segments and fences. Numbers are big-endian, and have 8 bytes unless noted. A text
 * follows its length of 2 bytes.
 *
 * <pre>
 * link    = "TIDEARCH" version:1 type:1 number previousHash:32 [segment] sha256:32
 * segment = archiveId clusterId term token writtenMillis base bytesSinceBase
 *           firstIndex count:4 entry*
 * base    = firstSegment index token sizeBytes createdMillis masterKeyId
 * entry   = term kind:1 length:4 bytes grantDigest
 * </pre>
 */
final class ChainEncoding {

  private static final byte[] MAGIC = "TIDEARCH".getBytes(StandardCharsets.US_ASCII);
  private static final int VERSION = 1;
  private static final int SEGMENT = 'S';
  private static final int FENCE = 'F';

  /** A kind is stored as its place in this list. */
  private static final List<AppliedEntry.Kind> KINDS =
      List.of(AppliedEntry.Kind.EMPTY, AppliedEntry.Kind.COMMANDS, AppliedEntry.Kind.CONFIGURATION);

  private ChainEncoding() {}

  static byte[] encode(ChainLink link) {
    ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(buffer)) {
      out.write(MAGIC);
      out.writeByte(VERSION);
      out.writeByte(link instanceof Segment ? SEGMENT : FENCE);
      out.writeLong(link.number());
      out.write(HexFormat.of().parseHex(link.previousHash(), 0, 2 * Sha256.BYTES));
      if (link instanceof Segment segment) {
        writeSegment(out, segment);
      }
      out.write(Sha256.begin().digest(buffer.toByteArray()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return buffer.toByteArray();
  }

  static ChainLink decode(long number, byte[] bytes) {
    String key = ArchiveKeys.segment(number);
    if (!isIntact(bytes)) {
      throw new BrokenArchiveException(key, "is corrupt: its checksum doesn't match");
    }
    try (DataInputStream in =
        new DataInputStream(new ByteArrayInputStream(bytes, 0, bytes.length - Sha256.BYTES))) {
      require(Arrays.equals(in.readNBytes(MAGIC.length), MAGIC), "it is another kind of file");
      int version = in.readUnsignedByte();
      if (version != VERSION) {
        throw new BrokenArchiveException(
            key, "has format %d, which needs a later version of Tidemark".formatted(version));
      }
      int type = in.readByte();
      require(type == SEGMENT || type == FENCE, "its type is unknown");
      require(in.readLong() == number, "it was written under another number");
      String previousHash = HexFormat.of().formatHex(in.readNBytes(Sha256.BYTES));
      ChainLink link =
          type == FENCE ? new Fence(number, previousHash) : readSegment(in, number, previousHash);
      require(in.available() == 0, "it has bytes after its end");
      return link;
    } catch (IOException | IllegalArgumentException e) {
      String reason = Objects.requireNonNullElse(e.getMessage(), "it ends early");
      throw new BrokenArchiveException(key, "is invalid: " + reason, e);
    }
  }

  private static boolean isIntact(byte[] bytes) {
    if (bytes.length < Fence.BYTES) {
      return false;
    }
    int end = bytes.length - Sha256.BYTES;
    MessageDigest digest = Sha256.begin();
    digest.update(bytes, 0, end);
    return Arrays.equals(digest.digest(), 0, Sha256.BYTES, bytes, end, bytes.length);
  }

  private static void writeSegment(DataOutputStream out, Segment segment) throws IOException {
    out.writeUTF(segment.author().archiveId());
    out.writeUTF(segment.author().clusterId());
    out.writeLong(segment.author().term());
    out.writeLong(segment.author().token());
    out.writeLong(segment.writtenMillis());
    writeBase(out, segment.base());
    out.writeLong(segment.bytesSinceBase());
    out.writeLong(segment.firstIndex());
    out.writeInt(segment.entries().size());
    for (ArchivedEntry entry : segment.entries()) {
      writeEntry(out, entry);
    }
  }

  private static Segment readSegment(DataInputStream in, long number, String previousHash)
      throws IOException {
    Segment.Author author =
        new Segment.Author(in.readUTF(), in.readUTF(), in.readLong(), in.readLong());
    long writtenMillis = in.readLong();
    BaseRef base = readBase(in);
    long bytesSinceBase = in.readLong();
    long firstIndex = in.readLong();
    int count = readLength(in);
    List<ArchivedEntry> entries = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      entries.add(readEntry(in, firstIndex + i));
    }
    return new Segment(
        number, previousHash, author, writtenMillis, base, bytesSinceBase, firstIndex, entries);
  }

  private static void writeBase(DataOutputStream out, BaseRef base) throws IOException {
    out.writeLong(base.firstSegment());
    out.writeLong(base.index());
    out.writeLong(base.token());
    out.writeLong(base.sizeBytes());
    out.writeLong(base.createdMillis());
    out.writeUTF(Objects.requireNonNullElse(base.masterKeyId(), ""));
  }

  private static BaseRef readBase(DataInputStream in) throws IOException {
    long firstSegment = in.readLong();
    long index = in.readLong();
    long token = in.readLong();
    long sizeBytes = in.readLong();
    long createdMillis = in.readLong();
    String master = in.readUTF();
    return new BaseRef(
        firstSegment, index, token, sizeBytes, createdMillis, master.isEmpty() ? null : master);
  }

  static void writeEntry(DataOutputStream out, ArchivedEntry archived) throws IOException {
    AppliedEntry entry = archived.entry();
    byte[] bytes = entry.bytes();
    out.writeLong(entry.position().term());
    out.writeByte(KINDS.indexOf(entry.kind()));
    out.writeInt(bytes.length);
    out.write(bytes);
    out.writeLong(archived.grantDigest());
  }

  static ArchivedEntry readEntry(DataInputStream in, long index) throws IOException {
    LogPosition position = new LogPosition(in.readLong(), index);
    int kind = in.readUnsignedByte();
    require(kind < KINDS.size(), "an entry's kind is unknown");
    byte[] bytes = in.readNBytes(readLength(in));
    return new ArchivedEntry(new AppliedEntry(position, KINDS.get(kind), bytes), in.readLong());
  }

  private static int readLength(DataInputStream in) throws IOException {
    int length = in.readInt();
    require(length >= 0 && length <= in.available(), "a length exceeds its size");
    return length;
  }

  private static void require(boolean condition, String otherwise) throws IOException {
    if (!condition) {
      throw new IOException(otherwise);
    }
  }
}
