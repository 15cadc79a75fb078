package io.tidemark.encoding;

import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Writes and reads a row's key, or a part of one, preserving its order. */
record RowKeyCodec<K>(BiConsumer<RowKeyWriter, K> writer, Function<RowKeyReader, K> reader) {

  /** A component of type {@code P} in a key of type {@code K}. */
  record Part<K, P>(RowKeyCodec<P> codec, Function<K, P> getter) {
    void write(RowKeyWriter out, K key) {
      codec.writer.accept(out, getter.apply(key));
    }

    P read(RowKeyReader in) {
      return codec.reader.apply(in);
    }
  }

  interface TriFunction<A, B, C, K> {
    K apply(A a, B b, C c);
  }

  static RowKeyCodec<Long> unsigned(int bytes) {
    return new RowKeyCodec<>((out, number) -> out.number(number, bytes), in -> in.number(bytes));
  }

  /** Puts the empty tenant before the key. */
  static <K> RowKeyCodec<K> clusterWide(RowKeyCodec<K> rest) {
    return new RowKeyCodec<>(
        (out, key) -> rest.writer.accept(out.cluster(), key),
        in -> rest.reader.apply(in.cluster()));
  }

  static <K, A, B> RowKeyCodec<K> concat(
      BiFunction<A, B, K> constructor, Part<K, A> a, Part<K, B> b) {
    return new RowKeyCodec<>(
        (out, key) -> {
          a.write(out, key);
          b.write(out, key);
        },
        in -> constructor.apply(a.read(in), b.read(in)));
  }

  static <K, A, B, C> RowKeyCodec<K> concat(
      TriFunction<A, B, C, K> constructor, Part<K, A> a, Part<K, B> b, Part<K, C> c) {
    return new RowKeyCodec<>(
        (out, key) -> {
          a.write(out, key);
          b.write(out, key);
          c.write(out, key);
        },
        in -> constructor.apply(a.read(in), b.read(in), c.read(in)));
  }

  /** Makes this a part of a larger key. */
  <W> Part<W, K> of(Function<W, K> getter) {
    return new Part<>(this, getter);
  }

  /** Stores another type as this one. */
  <U> RowKeyCodec<U> map(Function<K, U> wrap, Function<U, K> unwrap) {
    return new RowKeyCodec<>(
        (out, key) -> writer.accept(out, unwrap.apply(key)), in -> wrap.apply(reader.apply(in)));
  }
}
