package io.tidemark.node.support.objectstore;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** A store with injectable faults. It is its own location, and stays usable after it is closed. */
public final class InMemoryStore implements ObjectStore, ArchiveLocation {

  public enum Operation {
    PUT,
    UPLOAD,
    GET,
    LIST,
    DELETE
  }

  /** Runs on the calling thread, and may throw or block. */
  @FunctionalInterface
  public interface Hook {
    Hook NONE = (_, _) -> {};

    void run(Operation operation, String key) throws IOException;
  }

  @SuppressWarnings("ArrayRecordComponent")
  private record Value(byte[] bytes, Instant modified) {}

  private final NavigableMap<String, Value> objects;
  private final InstantSource clock;
  private volatile Hook before = Hook.NONE;
  private volatile Hook after = Hook.NONE;

  public InMemoryStore() {
    this(InstantSource.system());
  }

  public InMemoryStore(InstantSource clock) {
    this(new ConcurrentSkipListMap<>(), clock);
  }

  private InMemoryStore(NavigableMap<String, Value> objects, InstantSource clock) {
    this.objects = objects;
    this.clock = clock;
  }

  /** Returns another client of the same objects, with faults of its own. */
  public InMemoryStore newClient() {
    return new InMemoryStore(objects, clock);
  }

  /** Sets what runs before each operation. If it throws, the request is lost. */
  public void before(Hook hook) {
    before = hook;
  }

  /** Sets what runs after each operation. If it throws, the response is lost. */
  public void after(Hook hook) {
    after = hook;
  }

  /** Fails every operation until {@link #heal}. */
  public void goDown() {
    before((_, _) -> {
      throw new IOException("the store is down");
    });
  }

  /** Lets every put replace its object until {@link #heal}. */
  public void ignoreConditions() {
    before((operation, key) -> {
      if (operation == Operation.PUT) {
        objects.remove(key);
      }
    });
  }

  public void heal() {
    before = Hook.NONE;
    after = Hook.NONE;
  }

  /** Replaces an object, as corruption would. Runs no hook. */
  public void overwrite(String key, byte[] bytes) {
    objects.put(key, new Value(bytes.clone(), clock.instant()));
  }

  /** Returns the keys of a folder in order. Runs no hook. */
  public List<String> keys(String folder) {
    return objects.keySet().stream().filter(key -> key.startsWith(folder)).toList();
  }

  @Override
  public boolean putIfAbsent(String key, byte[] bytes) throws IOException {
    return write(Operation.PUT, key, bytes.clone());
  }

  @Override
  public boolean upload(String key, long sizeBytes, Content content) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    content.writeTo(out);
    return write(Operation.UPLOAD, key, out.toByteArray());
  }

  private boolean write(Operation operation, String key, byte[] bytes) throws IOException {
    before.run(operation, key);
    boolean created = objects.putIfAbsent(key, new Value(bytes, clock.instant())) == null;
    after.run(operation, key);
    return created;
  }

  @Override
  public InputStream download(String key) throws IOException {
    before.run(Operation.GET, key);
    Value value = objects.get(key);
    after.run(Operation.GET, key);
    if (value == null) {
      throw new NoSuchFileException(key);
    }
    return new ByteArrayInputStream(value.bytes());
  }

  @Override
  public List<StoredObject> list(String folder, String afterKey, int limit) throws IOException {
    before.run(Operation.LIST, folder);
    List<StoredObject> page =
        objects.tailMap(afterKey, false).entrySet().stream()
            .filter(each -> each.getKey().startsWith(folder))
            .limit(limit)
            .map(each ->
                new StoredObject(
                    each.getKey(), each.getValue().bytes().length, each.getValue().modified()))
            .toList();
    after.run(Operation.LIST, folder);
    return page;
  }

  @Override
  public void delete(String key) throws IOException {
    before.run(Operation.DELETE, key);
    objects.remove(key);
    after.run(Operation.DELETE, key);
  }

  @Override
  public ObjectStore open() {
    return this;
  }

  @Override
  public void close() {}

  @Override
  public String toString() {
    return "memory:";
  }
}
