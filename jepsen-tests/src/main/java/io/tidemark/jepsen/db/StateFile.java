package io.tidemark.jepsen.db;

import io.tidemark.core.incarnation.IncarnationRecord;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.line.RangeRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.crypto.MasterKey;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.snapshot.StateHash;
import io.tidemark.snapshot.encrypted.BackupKey;
import io.tidemark.snapshot.encrypted.EncryptedBackup;
import io.tidemark.store.MemoryStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A copy of the state, as a file. */
public final class StateFile {

  private StateFile() {}

  /**
   * Reads a copy: its index, epoch and hash, the incarnations, and of each line its mark and
   * ranges.
   *
   * @throws IOException if it can't be read or is invalid
   */
  public static ObjectNode describe(Path file, MasterKeys keys, ObjectNode to) throws IOException {
    try (MemoryStore store = new MemoryStore()) {
      SnapshotFile.load(source(file, keys), store);
      return store.read(view -> describe(view, to));
    }
  }

  /** A backup of an encrypted cluster and a node's own snapshot have different formats. */
  private static SnapshotSource source(Path file, MasterKeys keys) throws IOException {
    String id = EncryptedBackup.claimedMasterKey(file).orElse(null);
    if (id == null) {
      return SnapshotSource.of(file).withKeys(keys);
    }
    MasterKey key = keys.find(id);
    if (key == null) {
      throw new IOException("%s needs master key %s, which this run never had".formatted(file, id));
    }
    return new EncryptedBackup(file, BackupKey.of(key));
  }

  /** Replaces a node's snapshot by one that holds all rows, as below feature level 6. */
  public static void makeLogical(Path snapshot) {
    try (MemoryStore store = new MemoryStore()) {
      SnapshotFile.load(snapshot, store);
      store.read(view -> SnapshotFile.write(view, snapshot));
    }
  }

  /** Returns whether a snapshot's history is in a checkpoint. */
  public static boolean hasCheckpoint(Path snapshot) {
    try {
      return SnapshotFile.claimedManifest(snapshot).isPresent();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static ObjectNode describe(View view, ObjectNode to) {
    to.put("applied", view.cluster().applied().index());
    to.put("epoch", view.cluster().epoch());
    to.put("hash", StateHash.of(view));
    ObjectNode incarnations = to.putObject("incarnations");
    view.table(IncarnationRecord.TABLE)
        .scan(
            IncarnationNumber.NONE,
            (number, record) -> {
              incarnations
                  .putObject(number.toString())
                  .put("node", record.node().value())
                  .put("process", record.processNonce());
              return true;
            });
    ObjectNode lines = to.putObject("lines");
    view.table(NamespaceRecord.TABLE)
        .scan(
            new NamespaceKey(TenantId.DEFAULT, new NamespaceName("0")),
            (key, record) -> {
              SequenceRule rule = record.rule().sequence();
              LineKey line = new LineKey(key.tenant(), record.number(), PeriodLabel.NONE);
              LineRecord stored = view.table(LineRecord.TABLE).get(line);
              if (rule != null && stored != null) {
                describe(view, line, stored, rule, lines.putObject(key.name().value()));
              }
              return true;
            });
    return to;
  }

  private static void describe(
      View view, LineKey line, LineRecord stored, SequenceRule rule, ObjectNode to) {
    to.put("start", rule.start());
    to.put("step", rule.step());
    to.put("mark", stored.highWaterMark());
    to.put("reserved_total", stored.reservedTotal());
    ArrayNode ranges = to.putArray("ranges");
    view.table(RangeRecord.TABLE)
        .scan(
            new RangeKey(line, 0),
            (key, range) -> {
              if (!key.line().equals(line)) {
                return false;
              }
              ranges
                  .addArray()
                  .add(key.first())
                  .add(range.end())
                  .add(range.incarnation().value())
                  .add(range.sealedEnd());
              return true;
            });
  }
}
