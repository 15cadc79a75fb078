package io.tidemark.replica.disk;

import io.tidemark.files.DurableFiles;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.apache.ratis.server.storage.RaftStorageMetadata;

/**
 * Encodes and checks Ratis' file {@code raft-meta}, which has no checksum. A term that is too high
 * is harmless. With a term below that of an acknowledged entry, the member could vote twice.
 */
public final class StoredTerm {

  /** Enough for any term and node name, and less than a disk sector. */
  private static final int FILE_BYTES = 128;

  private StoredTerm() {}

  /** Returns Ratis' format, padded to a fixed size with a comment. Node names need no escapes. */
  static byte[] encode(RaftStorageMetadata vote) {
    String values = "\nterm=" + vote.getTerm() + "\nvotedFor=" + vote.getVotedFor() + "\n";
    return ("#".repeat(FILE_BYTES - values.length()) + values).getBytes(StandardCharsets.US_ASCII);
  }

  /** Durably raises the term, unless it is as high already. Ratis must not be running. */
  public static void raise(Path meta, long term) throws IOException {
    if (require(meta, 0) < term) {
      DurableFiles.replace(meta, encode(RaftStorageMetadata.valueOf(term, null)));
    }
  }

  /**
   * Returns the term, if the file is valid.
   *
   * @param acknowledged the term of the last entry of the log
   * @throws DamagedLogException if the file is garbled, or older than the log
   */
  public static long require(Path meta, long acknowledged) throws IOException {
    Properties properties = new Properties();
    try (Reader in = Files.newBufferedReader(meta)) {
      properties.load(in);
    } catch (IOException | IllegalArgumentException e) {
      throw new DamagedLogException(meta, "can't be read: " + e.getMessage());
    }
    String term = properties.getProperty("term", "");
    if (!term.matches("\\d{1,18}") || properties.getProperty("votedFor") == null) {
      throw new DamagedLogException(meta, "is damaged: it contains no valid term and vote");
    }
    if (Long.parseLong(term) < acknowledged) {
      throw new DamagedLogException(
          meta,
          "is at term %s, but the log holds an entry of term %d".formatted(term, acknowledged));
    }
    return Long.parseLong(term);
  }
}
