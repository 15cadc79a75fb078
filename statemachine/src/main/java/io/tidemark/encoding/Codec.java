package io.tidemark.encoding;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** Writes and reads the values of one type as CBOR. */
record Codec<T>(BiConsumer<CborWriter, T> writer, Function<CborReader, T> reader) {

  static final Codec<Long> NUMBER = new Codec<>(CborWriter::number, CborReader::number);
  static final Codec<Integer> INTEGER =
      new Codec<>((out, value) -> out.number(value), CborReader::smallNumber);
  static final Codec<Boolean> FLAG = new Codec<>(CborWriter::flag, CborReader::flag);
  static final Codec<String> TEXT = new Codec<>(CborWriter::text, CborReader::text);

  /** The fields without an array of their own: they become items of the enclosing one. */
  static <T> Codec<T> inline(Fields.Declaration<T> declaration) {
    return new Codec<>(
        (out, value) -> declaration.construct(new Fields.Writing<>(out, value)),
        in -> declaration.construct(new Fields.Reading<>(in)));
  }

  /** {@code [field, ...]}, to which a later version may append. */
  static <T> Codec<T> array(Fields.Declaration<T> declaration) {
    // Equivalent to inline(declaration).inArray(), which costs most records another indirect call.
    return new Codec<>(
        (out, value) -> {
          declaration.construct(new Fields.Writing<>(out.open(), value));
          out.close();
        },
        in -> {
          T value = declaration.construct(new Fields.Reading<>(in.open()));
          in.close();
          return value;
        });
  }

  /** {@code [field, ...]}, which never grows. */
  static <T> Codec<T> tuple(Fields.Declaration<T> declaration) {
    return inline(declaration).inTuple();
  }

  /** {@code [1, field, ...]}: an {@link #array} in its first format version. */
  static <T> Codec<T> versioned(Fields.Declaration<T> declaration) {
    return array(f -> {
      f.version(1, _ -> 1);
      return declaration.construct(f);
    });
  }

  /** Alternating keys and values, in the keys' natural order regardless of the map's own. */
  static <K extends Comparable<? super K>, V> Codec<SortedMap<K, V>> sortedMap(
      Codec<K> keys, Codec<V> values) {
    return new Codec<SortedMap<K, V>>(
            (out, map) -> {
              Map<K, V> sorted =
                  map.comparator() == null ? map : new TreeMap<>(Collections.unmodifiableMap(map));
              sorted.forEach((key, value) -> {
                keys.write(out, key);
                values.write(out, value);
              });
            },
            in -> {
              SortedMap<K, V> map = new TreeMap<>();
              while (in.hasMore()) {
                map.put(keys.read(in), values.read(in));
              }
              return map;
            })
        .inTuple();
  }

  /** Stores another type as this one. */
  <U> Codec<U> map(Function<T, U> wrap, Function<U, T> unwrap) {
    return new Codec<>((out, value) -> write(out, unwrap.apply(value)), in -> wrap.apply(read(in)));
  }

  Codec<List<T>> list() {
    return new Codec<>((out, values) -> out.list(values, this), in -> in.list(reader));
  }

  /** Encloses the items in an array whose reader skips any further ones. */
  Codec<T> inArray() {
    return enclosed(CborReader::close);
  }

  /** Encloses the items in an array whose reader refuses any further ones. */
  Codec<T> inTuple() {
    return enclosed(CborReader::closeExactly);
  }

  void write(CborWriter out, T value) {
    writer.accept(out, value);
  }

  T read(CborReader in) {
    return reader.apply(in);
  }

  byte[] encode(T value) {
    return CborWriter.encode(out -> write(out, value));
  }

  /** See {@link CborReader#decode}. */
  T decode(String what, byte[] bytes) {
    return CborReader.decode(what, bytes, reader);
  }

  private Codec<T> enclosed(Consumer<CborReader> close) {
    return new Codec<>(
        (out, value) -> {
          write(out.open(), value);
          out.close();
        },
        in -> {
          T value = read(in.open());
          close.accept(in);
          return value;
        });
  }
}
