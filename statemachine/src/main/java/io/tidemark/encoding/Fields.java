package io.tidemark.encoding;

import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The stored fields of a type. Each call transfers the next field and returns its value, so one
 * constructor call declares both the reader and the writer:
 *
 * <pre>{@code
 * f -> new Release(f.field(NAME, Release::lease), f.number(Release::token))
 * }</pre>
 *
 * <p>The order of the calls is the stored order. If the constructor's order differs, put the fields
 * in local variables first.
 */
sealed interface Fields<T> {

  /**
   * Lists a type's fields. Writing runs it too and drops the result, so keep constructors cheap.
   */
  interface Declaration<T> {
    T construct(Fields<T> f);
  }

  interface NullableGetter<T, V> {
    @Nullable V get(T value);
  }

  String text(Function<T, String> getter);

  default boolean flag(Function<T, Boolean> getter) {
    return field(Codec.FLAG, getter);
  }

  <V> List<V> list(Codec<V> item, Function<T, List<V>> getter);

  long number(ToLongFunction<T> getter);

  int integer(ToIntFunction<T> getter);

  /** The format version. A reader refuses one above {@code known}. */
  int version(int known, ToIntFunction<T> getter);

  <V> V field(Codec<V> codec, Function<T, V> getter);

  /** A field that is stored as null if it is null. */
  <V> @Nullable V nullable(Codec<V> codec, NullableGetter<T, V> getter);

  /**
   * An appended field. It is omitted if it equals {@code absent} and no later field is written, so
   * values that don't use it keep their bytes.
   */
  <V> V optional(Codec<V> codec, Function<T, V> getter, V absent);

  /** An {@link #optional} field that is also written whenever the previous one is. */
  <V> V withPrevious(Codec<V> codec, Function<T, V> getter, V absent);

  /** An appended field that is omitted if it is null. No field can follow it. */
  <V> @Nullable V ifPresent(Codec<V> codec, NullableGetter<T, V> getter);

  /**
   * Returns whether another field is stored, where {@link #optional} can't express the rule. The
   * condition must hold whenever a later field is written.
   */
  boolean has(Predicate<T> written);

  /** Takes each field from the input. */
  record Reading<T>(CborReader in) implements Fields<T> {
    @Override
    public String text(Function<T, String> getter) {
      return in.text();
    }

    @Override
    public <V> List<V> list(Codec<V> item, Function<T, List<V>> getter) {
      return in.list(item.reader());
    }

    @Override
    public long number(ToLongFunction<T> getter) {
      return in.number();
    }

    @Override
    public int integer(ToIntFunction<T> getter) {
      return in.smallNumber();
    }

    @Override
    public int version(int known, ToIntFunction<T> getter) {
      return in.version(known);
    }

    @Override
    public <V> V field(Codec<V> codec, Function<T, V> getter) {
      return codec.read(in);
    }

    @Override
    public <V> @Nullable V nullable(Codec<V> codec, NullableGetter<T, V> getter) {
      return in.optional(codec.reader());
    }

    @Override
    public <V> V optional(Codec<V> codec, Function<T, V> getter, V absent) {
      return in.hasMore() ? codec.read(in) : absent;
    }

    @Override
    public <V> V withPrevious(Codec<V> codec, Function<T, V> getter, V absent) {
      return optional(codec, getter, absent);
    }

    @Override
    public <V> @Nullable V ifPresent(Codec<V> codec, NullableGetter<T, V> getter) {
      return in.hasMore() ? codec.read(in) : null;
    }

    @Override
    public boolean has(Predicate<T> written) {
      return in.hasMore();
    }
  }

  /** Takes each field from the value, and writes it. */
  record Writing<T>(CborWriter out, T value) implements Fields<T> {
    @Override
    public String text(Function<T, String> getter) {
      String field = getter.apply(value);
      out.text(field);
      return field;
    }

    @Override
    public <V> List<V> list(Codec<V> item, Function<T, List<V>> getter) {
      List<V> field = getter.apply(value);
      out.list(field, item);
      return field;
    }

    @Override
    public long number(ToLongFunction<T> getter) {
      long field = getter.applyAsLong(value);
      out.number(field);
      return field;
    }

    @Override
    public int integer(ToIntFunction<T> getter) {
      int field = getter.applyAsInt(value);
      out.number(field);
      return field;
    }

    @Override
    public int version(int known, ToIntFunction<T> getter) {
      return integer(getter);
    }

    @Override
    public <V> V field(Codec<V> codec, Function<T, V> getter) {
      V field = getter.apply(value);
      codec.write(out, field);
      return field;
    }

    @Override
    public <V> @Nullable V nullable(Codec<V> codec, NullableGetter<T, V> getter) {
      V field = getter.get(value);
      if (field == null) {
        out.nullValue();
      } else {
        codec.write(out, field);
      }
      return field;
    }

    @Override
    public <V> V optional(Codec<V> codec, Function<T, V> getter, V absent) {
      V field = getter.apply(value);
      if (field.equals(absent)) {
        out.placeholder(field, codec);
      } else {
        codec.write(out, field);
      }
      return field;
    }

    @Override
    public <V> V withPrevious(Codec<V> codec, Function<T, V> getter, V absent) {
      return out.endsWithPlaceholder() ? optional(codec, getter, absent) : field(codec, getter);
    }

    @Override
    public <V> @Nullable V ifPresent(Codec<V> codec, NullableGetter<T, V> getter) {
      return getter.get(value) == null ? null : nullable(codec, getter);
    }

    @Override
    public boolean has(Predicate<T> written) {
      return written.test(value);
    }
  }
}
