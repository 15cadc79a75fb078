package io.tidemark.replica.disk;

import io.tidemark.core.value.LogPosition;
import io.tidemark.files.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Lets the cluster recover from a log entry that halts every replica at every startup. All replicas
 * agree to treat the entry as having no commands.
 *
 * <ol>
 *   <li>An entry is only recorded as skipped if it failed on every member and all agreed to skip
 *       it. So no member has applied it or responded to it, and the replicas don't diverge.
 *   <li>The record is permanent, so later replays of the log skip the entry too.
 * </ol>
 *
 * <p>The data is one small file, replaced atomically and fsynced. Thread-safe.
 */
public final class SkippedEntries {

  /** The version that this node writes, and the highest that it reads. */
  private static final int VERSION = 1;

  private static final Pattern SEALED =
      Pattern.compile("(tidemark skips (\\d{1,9})\\n(?s:.*))crc32c ([0-9a-f]{8})\\n");
  private static final Pattern LINE =
      Pattern.compile("(failed|offered|skipped) (\\d{1,18}) (\\d{1,18})");

  private final ReplicaDirectory directory;
  private final Path file;
  private final List<LogPosition> skipped = new ArrayList<>();
  private @Nullable LogPosition failed;
  private @Nullable LogPosition offered;

  private SkippedEntries(ReplicaDirectory directory) {
    this.directory = directory;
    this.file = directory.skips();
  }

  /**
   * Reads a replica's file, if it exists.
   *
   * @param directory the replica's own directory
   * @throws IOException if the file is unreadable, corrupt, or from a later version
   */
  public static SkippedEntries open(Path directory) throws IOException {
    SkippedEntries entries = new SkippedEntries(new ReplicaDirectory(directory));
    if (Files.exists(entries.file)) {
      entries.read(new String(Files.readAllBytes(entries.file), StandardCharsets.US_ASCII));
    }
    return entries;
  }

  /** Returns the last entry that could not be applied on this node. */
  public synchronized Optional<LogPosition> failed() {
    return Optional.ofNullable(failed);
  }

  /** Returns the skipped entries, in the order in which they were agreed on. */
  public synchronized List<LogPosition> skipped() {
    return List.copyOf(skipped);
  }

  /** Returns the entry that this node has offered to skip, while agreement is still unconfirmed. */
  public synchronized Optional<LogPosition> offered() {
    return Optional.ofNullable(offered);
  }

  /**
   * Records durably that this node is about to offer to skip the entry. The others may then skip it
   * at any time, so this node must never apply it.
   */
  public synchronized void offer(LogPosition position) throws IOException {
    if (!position.equals(offered)) {
      offered = position;
      write();
    }
  }

  /** Records, durably, that every member has agreed to skip the entry. */
  public synchronized void skip(LogPosition position) throws IOException {
    if (!skipped.contains(position)) {
      skipped.add(position);
      if (position.equals(offered)) {
        offered = null;
      }
      write();
    }
  }

  /** Rewrites the file after its directory was cleared, if there is anything to record. */
  public synchronized void rewrite() throws IOException {
    failed = null;
    if (!skipped.isEmpty() || offered != null) {
      write();
    }
  }

  /** Records durably that a previously failed entry is being applied again. */
  public synchronized void retry(LogPosition position) throws IOException {
    if (position.equals(failed)) {
      failed = null;
      write();
    }
  }

  /** Records, durably, that the entry could not be applied. */
  public synchronized void fail(LogPosition position) throws IOException {
    if (!position.equals(failed)) {
      failed = position;
      write();
    }
  }

  private void read(String text) throws IOException {
    Matcher sealed = SEALED.matcher(text);
    if (!sealed.matches() || !checksum(sealed.group(1)).equals(sealed.group(3))) {
      throw new IOException(file + " is torn or was changed: its checksum does not match");
    }
    if (Integer.parseInt(sealed.group(2)) > VERSION) {
      throw new IOException(
          "%s is of version %s, and this node knows up to %d; upgrade this node"
              .formatted(file, sealed.group(2), VERSION));
    }
    for (String line : sealed.group(1).lines().skip(1).toList()) {
      Matcher matcher = LINE.matcher(line);
      if (!matcher.matches()) {
        throw new IOException("%s has an invalid line: '%s'".formatted(file, line));
      }
      LogPosition position =
          new LogPosition(Long.parseLong(matcher.group(2)), Long.parseLong(matcher.group(3)));
      switch (matcher.group(1)) {
        case "failed" -> failed = position;
        case "offered" -> offered = position;
        default -> skipped.add(position);
      }
    }
  }

  private void write() throws IOException {
    StringBuilder body = new StringBuilder("tidemark skips %d\n".formatted(VERSION));
    if (failed != null) {
      body.append("failed %d %d\n".formatted(failed.term(), failed.index()));
    }
    if (offered != null) {
      body.append("offered %d %d\n".formatted(offered.term(), offered.index()));
    }
    for (LogPosition position : skipped) {
      body.append("skipped %d %d\n".formatted(position.term(), position.index()));
    }
    directory.create();
    String sealed = "%scrc32c %s\n".formatted(body, checksum(body.toString()));
    DurableFiles.replace(file, sealed.getBytes(StandardCharsets.US_ASCII));
  }

  private static String checksum(String body) {
    CRC32C crc = new CRC32C();
    crc.update(body.getBytes(StandardCharsets.US_ASCII));
    return "%08x".formatted(crc.getValue());
  }
}
