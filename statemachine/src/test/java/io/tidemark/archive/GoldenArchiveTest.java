package io.tidemark.archive;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.RandomTraffic;
import io.tidemark.core.ReplicatedState;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Reply;
import io.tidemark.core.state.Store;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.LogPosition;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.encoding.EntryEncoding;
import io.tidemark.replica.ScratchReplica;
import io.tidemark.replica.apply.AppliedEntry;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.store.MemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Archives of random commands, one per feature level. If one fails, a rule has changed without a
 * new level, and a restore would renumber documents. {@code -Dgolden.write=true} adds the archive
 * of a new level; never rewrite one.
 */
final class GoldenArchiveTest {

  private static final Path GOLDEN = Path.of("src/test/resources/golden-archive");
  private static final int SEGMENTS = 2;
  private static final int ENTRIES_PER_SEGMENT = 300;

  static IntStream levels() {
    return IntStream.rangeClosed(FeatureLevel.ARCHIVE, FeatureLevel.LATEST);
  }

  @ParameterizedTest
  @MethodSource("levels")
  void itReplaysToTheSameDigests(int level, @TempDir Path work) throws IOException {
    Path archive = GOLDEN.resolve("level-" + level);
    if (Boolean.getBoolean("golden.write")
        && level == FeatureLevel.LATEST
        && Files.notExists(archive)) {
      write(archive);
    }
    List<Segment> segments = read(archive);
    SnapshotSource base = SnapshotSource.of(archive.resolve(segments.getFirst().base().key()));
    try (ScratchReplica replica = ScratchReplica.load(base, work, MasterKeys.NONE)) {
      for (Segment segment : segments) {
        for (ArchivedEntry entry : segment.entries()) {
          List<Reply> replies = replica.apply(entry.entry());
          assertEquals(
              entry.grantDigest(),
              GrantDigest.of(replies),
              () -> "entry %d: %s".formatted(entry.index(), replies));
        }
      }
      assertEquals(level, replica.read(View::cluster).featureLevel());
    }
  }

  private static List<Segment> read(Path archive) throws IOException {
    List<Segment> segments = new ArrayList<>();
    String hash = ChainLink.NO_HASH;
    for (int number = 1; number <= SEGMENTS; number++) {
      byte[] bytes = Files.readAllBytes(archive.resolve(ArchiveKeys.segment(number)));
      segments.add((Segment) ChainLink.decode(number, bytes));
      assertEquals(hash, segments.getLast().previousHash());
      hash = ChainLink.hashOf(bytes);
    }
    assertArrayEquals(
        Files.readAllBytes(archive.resolve(ArchiveKeys.segment(SEGMENTS + 1))),
        new Fence(SEGMENTS + 1, hash).encode());
    return segments;
  }

  private static void write(Path archive) throws IOException {
    Files.createDirectories(archive.resolve(ArchiveKeys.BASES));
    Files.createDirectories(archive.resolve(ArchiveKeys.SEGMENTS));
    RandomTraffic traffic = new RandomTraffic(FeatureLevel.LATEST);
    MemoryStore store = new MemoryStore();
    store.writeOnly(traffic::begin);
    long index = store.read(View::cluster).applied().index();
    Path file = archive.resolve(ArchiveKeys.base(1, index, 1));
    long sizeBytes = store.read(view -> SnapshotFile.write(view, file)).sizeBytes();
    BaseRef base = new BaseRef(1, index, 1, sizeBytes, 0, null);
    Segment.Author author = new Segment.Author("golden", RandomTraffic.CLUSTER_ID, 1, 1);
    String hash = ChainLink.NO_HASH;
    for (int number = 1; number <= SEGMENTS; number++) {
      List<ArchivedEntry> entries =
          Stream.generate(() -> applyNext(traffic, store)).limit(ENTRIES_PER_SEGMENT).toList();
      hash =
          put(
              archive,
              new Segment(number, hash, author, 0, base, 0, entries.getFirst().index(), entries));
    }
    put(archive, new Fence(SEGMENTS + 1, hash));
  }

  private static ArchivedEntry applyNext(RandomTraffic traffic, Store store) {
    // The traffic's positions have gaps, but its transaction ids follow them.
    long term = traffic.nextPosition().term();
    LogPosition position = new LogPosition(term, store.read(View::cluster).applied().index() + 1);
    Entry entry = traffic.nextEntry();
    List<Reply> replies = store.write(tables -> ReplicatedState.apply(tables, position, entry));
    traffic.learn(replies);
    return ArchivedEntry.of(
        new AppliedEntry(position, AppliedEntry.Kind.COMMANDS, EntryEncoding.encode(entry)),
        replies,
        null);
  }

  private static String put(Path archive, ChainLink link) throws IOException {
    Files.write(archive.resolve(ArchiveKeys.segment(link.number())), link.encode());
    return ChainLink.hashOf(link.encode());
  }
}
