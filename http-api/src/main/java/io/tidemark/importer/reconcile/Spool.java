package io.tidemark.importer.reconcile;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.AbstractCollection;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A collection in a temporary file, which only its owner can read and which has no name once it is
 * open. Add all items first, and use one iterator at a time.
 */
final class Spool<T> extends AbstractCollection<T> implements Closeable {

  /** The format of an item. */
  interface Codec<T> {
    void write(DataOutput out, T item) throws IOException;

    T read(DataInput in) throws IOException;
  }

  private final Codec<T> codec;
  private final int heldMax;

  /** The first items stay in memory, so that a small job needs no writable directory. */
  private final List<T> held = new ArrayList<>();

  private @Nullable Overflow overflow;
  private int size;

  private record Overflow(FileChannel file, DataOutputStream out) {}

  Spool(Codec<T> codec, int heldMax) {
    this.codec = codec;
    this.heldMax = heldMax;
  }

  @Override
  public boolean add(T item) {
    if (size++ < heldMax) {
      return held.add(item);
    }
    try {
      if (overflow == null) {
        FileChannel file =
            FileChannel.open(
                Files.createTempFile("tidemark-", ".spool"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        overflow =
            new Overflow(
                file,
                new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(file))));
      }
      codec.write(overflow.out(), item);
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Iterator<T> iterator() {
    if (overflow == null) {
      return held.iterator();
    }
    try {
      overflow.out().flush();
      DataInput in =
          new DataInputStream(
              new BufferedInputStream(Channels.newInputStream(overflow.file().position(0))));
      return IntStream.range(0, size)
          .mapToObj(i -> i < heldMax ? held.get(i) : read(in))
          .iterator();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private T read(DataInput in) {
    try {
      return codec.read(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public void close() throws IOException {
    if (overflow != null) {
      held.clear();
      overflow.file().close();
    }
  }
}
