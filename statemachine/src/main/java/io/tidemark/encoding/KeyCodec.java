package io.tidemark.encoding;

import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Writes and reads a row's key, or a part of one, preserving its order. */
record KeyCodec<K>(BiConsumer<KeyWriter, K> writer, Function<KeyReader, K> reader) {

  /** A component of type {@code P} in a key of type {@code K}. */
  record Part<K, P>(KeyCodec<P> codec, Function<K, P> getter) {
    void write(KeyWriter out, K key) {
      codec.writer.accept(out, getter.apply(key));
    }

    P read(KeyReader in) {
      return codec.reader.apply(in);
    }
  }

  interface TriFunction<A, B, C, K> {
    K apply(A a, B b, C c);
  }

  static KeyCodec<Long> unsigned(int bytes) {
    return new KeyCodec<>((out, number) -> out.number(number, bytes), in -> in.number(bytes));
  }

  /** Puts the empty tenant before the key. */
  static <K> KeyCodec<K> clusterWide(KeyCodec<K> rest) {
    return new KeyCodec<>(
        (out, key) -> rest.writer.accept(out.cluster(), key),
        in -> rest.reader.apply(in.cluster()));
  }

  static <K, A, B> KeyCodec<K> concat(BiFunction<A, B, K> constructor, Part<K, A> a, Part<K, B> b) {
    return new KeyCodec<>(
        (out, key) -> {
          a.write(out, key);
          b.write(out, key);
        },
        in -> constructor.apply(a.read(in), b.read(in)));
  }

  static <K, A, B, C> KeyCodec<K> concat(
      TriFunction<A, B, C, K> constructor, Part<K, A> a, Part<K, B> b, Part<K, C> c) {
    return new KeyCodec<>(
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
  <U> KeyCodec<U> map(Function<K, U> wrap, Function<U, K> unwrap) {
    return new KeyCodec<>(
        (out, key) -> writer.accept(out, unwrap.apply(key)), in -> wrap.apply(reader.apply(in)));
  }
}
