package io.tidemark.jepsen.db;

import io.tidemark.crypto.MasterKey;
import io.tidemark.crypto.MasterKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/**
 * The file of master keys that all nodes of a run read. A second file also keeps the keys that were
 * dropped, as an operator must for older backups. Neither exists until a key is added. Thread-safe.
 */
public final class MasterKeyFile implements MasterKeys {
  private static final String FLAG = "--encryption-key-file";

  private final Path file;
  private final Path fileOfAll;
  private final List<MasterKey> current = new ArrayList<>();
  private final List<MasterKey> all = new ArrayList<>();
  private int readers;

  MasterKeyFile(Path directory) {
    this.file = directory.resolve("master.keys");
    this.fileOfAll = directory.resolve("all.keys");
  }

  /** Generates a key and puts it first. */
  public synchronized void addPrimary() {
    MasterKey key = MasterKey.generate();
    all.addFirst(key);
    current.addFirst(key);
    write(fileOfAll, all);
    write(file, current);
  }

  /** Adds a primary key unless {@link #withoutNewKeys} is running, and returns whether it did. */
  public synchronized boolean tryAddPrimary() {
    if (readers == 0) {
      addPrimary();
    }
    return readers == 0;
  }

  /**
   * Runs a step while no key is added. Only members read the file again, so a joining node or a
   * restore that started before a rotation would rightly be refused.
   */
  public void withoutNewKeys(Runnable step) {
    countReaders(1);
    try {
      step.run();
    } finally {
      countReaders(-1);
    }
  }

  private synchronized void countReaders(int change) {
    readers += change;
  }

  /** Takes all keys but the primary away from the nodes, and returns how many. */
  public synchronized int dropFormer() {
    int former = current.size() - 1;
    if (former > 0) {
      current.subList(1, current.size()).clear();
      write(file, current);
    }
    return former;
  }

  public synchronized String primaryId() {
    return current.getFirst().id();
  }

  /** Returns every key of the run, the primary first. */
  @Override
  public synchronized List<MasterKey> all() {
    return List.copyOf(all);
  }

  synchronized List<String> serverFlags() {
    return current.isEmpty() ? List.of() : List.of(FLAG, file.toString());
  }

  /** Returns the flags that give an offline command every key of the run. */
  public synchronized List<String> offlineFlags() {
    return all.isEmpty() ? List.of() : List.of(FLAG, fileOfAll.toString());
  }

  /** Replaces the file atomically, because nodes read it at any time. Only its owner has access. */
  private static void write(Path target, List<MasterKey> keys) {
    try {
      Path next = Files.createTempFile(target.getParent(), "keys", ".tmp");
      Files.write(next, keys.stream().map(MasterKey::reveal).toList());
      Files.move(next, target, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
