package io.tidemark.tools.ship;

import io.tidemark.files.DurableFiles;
import io.tidemark.files.PrivateFiles;
import io.tidemark.tools.event.EventFile;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/**
 * Writes events to one file per day. The current day's file is append-only plain text. When the day
 * is over, the file gets the cluster's signature, is compressed, and never changes again. Later
 * events with an earlier timestamp, as after a restore, go into the current day's file.
 */
final class DirectoryTarget implements Target {

  private static final String BEGIN = "events-";
  private static final String PRESENT = ".jsonl";
  private static final String PAST = ".jsonl.gz";
  private static final String PART = ".part";
  private static final String LOCK = ".lock";
  private static final String SCOPE = ".scope";

  /** Holds the last written event's id, and a cursor beyond it. The next event outdates it. */
  private static final String CURSOR = ".cursor";

  private final Path directory;
  private final UnaryOperator<String> signing;
  private final FileChannel lock;
  private String written = "";
  private String last = "";
  private String scope = "";
  private String presentDay = "";

  /**
   * Opens and locks a directory, creating it if necessary.
   *
   * @param signing returns the signature line for an event id, or an empty string if the event
   *     can't be signed
   * @throws IOException if another shipper holds the lock
   */
  DirectoryTarget(Path directory, UnaryOperator<String> signing) throws IOException {
    this.directory = PrivateFiles.createDirectory(directory);
    this.signing = signing;
    this.lock =
        PrivateFiles.open(
            directory.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (lock.tryLock() == null) {
      lock.close();
      throw new IOException("another shipper writes to " + directory);
    }
    recover();
  }

  @Override
  public String last() {
    return last;
  }

  @Override
  public String scope() {
    return scope;
  }

  @Override
  public void recordScope(String cursor, String scope) throws IOException {
    replace(SCOPE, scope);
    this.scope = scope;
  }

  private void replace(String name, String line) throws IOException {
    Path part = PrivateFiles.recreate(directory.resolve(name + PART));
    append(part, line + "\n");
    Files.move(part, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    DurableFiles.fsyncDirectory(directory);
  }

  /** Days before the oldest file may have been archived. */
  @Override
  public Optional<Inventory> inventory(String cursor) throws IOException {
    Inventory inventory = new Inventory(cursor);
    List<Path> days =
        Stream.concat(files(PAST).stream(), files(PRESENT).stream()).sorted().toList();
    if (!days.isEmpty()) {
      String name = days.getFirst().getFileName().toString();
      inventory.prunedBefore(
          Instant.parse(name.substring(BEGIN.length(), name.indexOf('.')) + "T00:00:00Z"));
    }
    for (Path day : days) {
      try (var lines = EventFile.reader(day)) {
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
          if (line.startsWith(ShippedEvent.BEGIN)) {
            inventory.add(ShippedEvent.of(line));
          }
        }
      }
    }
    return Optional.of(inventory);
  }

  @Override
  public void put(String before, List<ShippedEvent> events, String last) throws IOException {
    int begin = 0;
    while (begin < events.size()) {
      String day = later(events.get(begin).day());
      int end = begin;
      StringBuilder text = new StringBuilder();
      while (end < events.size() && events.get(end).day().compareTo(day) <= 0) {
        text.append(events.get(end).line()).append('\n');
        end++;
      }
      endDaysBefore(day);
      append(directory.resolve(BEGIN + day + PRESENT), text.toString());
      presentDay = day;
      written = events.get(end - 1).id();
      this.last = written; // Record progress now: closing the day may fail.
      begin = end;
    }
    if (!last.equals(this.last)) {
      replace(CURSOR, written + " " + last);
    }
    this.last = last;
  }

  private String later(String day) {
    return day.compareTo(presentDay) < 0 ? presentDay : day;
  }

  /** Appends and fsyncs the text. A partial write is truncated away. */
  private static void append(Path file, String text) throws IOException {
    try (FileChannel channel =
        PrivateFiles.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      long before = channel.size();
      boolean done = false;
      try {
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
        channel.position(before);
        while (bytes.hasRemaining()) {
          channel.write(bytes);
        }
        channel.force(true);
        done = true;
      } finally {
        if (!done) {
          channel.truncate(before);
        }
      }
    }
  }

  private void endDaysBefore(String day) throws IOException {
    for (Path file : files(PRESENT)) {
      String name = file.getFileName().toString();
      String of = name.substring(BEGIN.length(), name.length() - PRESENT.length());
      if (of.compareTo(day) < 0) {
        end(file);
      }
    }
  }

  private void end(Path file) throws IOException {
    Path compressed = Path.of(file + ".gz");
    Path part = Path.of(compressed + PART);
    try (OutputStream out =
        new GZIPOutputStream(Files.newOutputStream(PrivateFiles.recreate(part)))) {
      Files.copy(file, out);
      String signature = signing.apply(lastId(file));
      if (!signature.isEmpty()) {
        out.write((signature + "\n").getBytes(StandardCharsets.US_ASCII));
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    DurableFiles.fsync(part);
    Files.move(part, compressed, StandardCopyOption.ATOMIC_MOVE);
    Files.delete(file);
  }

  /** Rolls back any write that an earlier run left incomplete, and restores the cursor. */
  private void recover() throws IOException {
    if (Files.exists(directory.resolve(SCOPE))) {
      scope = Files.readString(directory.resolve(SCOPE)).strip();
    }
    for (Path part : files(PART)) {
      Files.delete(part);
    }
    files("").forEach(PrivateFiles::tighten);
    List<Path> present = files(PRESENT);
    for (Path file : present) {
      if (Files.exists(Path.of(file + ".gz"))) {
        Files.delete(file);
      } else {
        cutUnfinishedLine(file);
      }
    }
    Optional<Path> newest =
        Stream.concat(files(PAST).stream(), files(PRESENT).stream())
            .max((a, b) -> a.getFileName().toString().compareTo(b.getFileName().toString()));
    if (newest.isPresent()) {
      written = lastId(newest.get());
      last = cursorAfter(written);
      String name = newest.get().getFileName().toString();
      presentDay = name.substring(BEGIN.length(), name.indexOf('.'));
      if (name.endsWith(PAST)) {
        presentDay = LocalDate.parse(presentDay).plusDays(1).toString();
      }
    }
  }

  private String cursorAfter(String event) throws IOException {
    Path file = directory.resolve(CURSOR);
    String line = Files.exists(file) ? Files.readString(file).strip() : "";
    return line.startsWith(event + " ") ? line.substring(event.length() + 1) : event;
  }

  private static void cutUnfinishedLine(Path file) throws IOException {
    try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
      long end = open.length();
      while (end > 0) {
        open.seek(end - 1);
        if (open.read() == '\n') {
          break;
        }
        end--;
      }
      open.setLength(end);
    }
    if (Files.size(file) == 0) {
      Files.delete(file);
    }
  }

  private static String lastId(Path file) throws IOException {
    String last = "";
    try (var lines = EventFile.reader(file)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        last = line.startsWith(ShippedEvent.BEGIN) ? line : last;
      }
    }
    return last.isEmpty() ? "" : ShippedEvent.of(last).id();
  }

  private List<Path> files(String end) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return new ArrayList<>(
          files
              .filter(file ->
                  file.getFileName().toString().startsWith(BEGIN)
                      && file.getFileName().toString().endsWith(end))
              .sorted()
              .toList());
    }
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
