package io.tidemark.node.encryption;

import io.tidemark.crypto.MasterKey;
import io.tidemark.node.peer.KeyReport;
import io.tidemark.node.peer.KeyReporter;
import io.tidemark.replica.KeyStatus;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Makes this member's reports off the caller's thread, because they may read the whole log or run
 * the key command. Only a report for a key change does the latter.
 */
final class LocalKeyReporter implements KeyReporter {

  private final KeySource keys;
  private final Supplier<KeyStatus> status;
  private final Path dataDir;
  private final SharedTask<KeyReport> plain;
  private final SharedTask<KeyReport> reloading;

  /**
   * @param reloader separate from {@code reader}, so that a stuck key command delays no status
   */
  LocalKeyReporter(
      KeySource keys,
      Supplier<KeyStatus> status,
      Path dataDir,
      Executor reader,
      Executor reloader) {
    this.keys = keys;
    this.status = status;
    this.dataDir = dataDir;
    this.plain = new SharedTask<>(() -> read(""), reader);
    this.reloading = new SharedTask<>(() -> read(reload()), reloader);
  }

  @Override
  public CompletableFuture<KeyReport> report(boolean reload) {
    return (reload ? reloading : plain).request();
  }

  /** Returns why the keys can't be read, or an empty string. */
  private String reload() {
    try {
      keys.reload();
      return "";
    } catch (KeySourceException e) {
      return String.valueOf(e.getMessage());
    }
  }

  private KeyReport read(String reloadFailure) {
    KeyStatus files = status.get();
    return new KeyReport(
        files.current(),
        List.copyOf(files.inUse()),
        files.clearData(),
        files.pending(),
        keys.all().stream().map(MasterKey::id).toList(),
        reloadFailure,
        files.rewriteBytes(),
        dataDir.toFile().getUsableSpace(),
        dataDir.toFile().getTotalSpace());
  }
}
