package io.tidemark.encoding;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The subtypes of a type, each stored as its name and its fields. Only class initializers add to a
 * union, so it is safe to share afterwards.
 */
final class Union<T> {

  private record Case<S>(String name, Class<S> type, Predicate<S> condition, Codec<S> fields) {
    boolean tryWrite(CborWriter out, Object value) {
      S typed = type.cast(value);
      if (!condition.test(typed)) {
        return false;
      }
      fields.write(out.text(name), typed);
      return true;
    }
  }

  private final Map<String, Case<? extends T>> byName = new HashMap<>();
  private final Map<Class<?>, List<Case<?>>> byType = new HashMap<>();
  private final Function<String, T> unknown;

  /** Creates a union that reads an unknown name as the function's result. */
  Union(Function<String, T> unknown) {
    this.unknown = unknown;
  }

  /** Creates a union that refuses an unknown name as one of a later version. */
  Union(String what) {
    this(name -> {
      throw UnsupportedVersionException.ofWord(what, name);
    });
  }

  <S extends T> void add(String name, Class<S> type, Fields.Declaration<S> fields) {
    addIf(name, type, _ -> true, fields);
  }

  /** Adds a name for some values of a type. A value is written under the first name that fits. */
  <S extends T> void addIf(
      String name, Class<S> type, Predicate<S> condition, Fields.Declaration<S> fields) {
    Case<S> added = new Case<>(name, type, condition, Codec.inline(fields));
    if (byName.put(name, added) != null) {
      throw new IllegalStateException("duplicate stored name: " + name);
    }
    byType.computeIfAbsent(type, _ -> new ArrayList<>()).add(added);
  }

  Set<String> names() {
    return Set.copyOf(byName.keySet());
  }

  /** Returns the codec of the name and the fields, without an array around them. */
  Codec<T> items() {
    return new Codec<>(this::write, this::read);
  }

  private void write(CborWriter out, T value) {
    for (Case<?> candidate : byType.getOrDefault(value.getClass(), List.of())) {
      if (candidate.tryWrite(out, value)) {
        return;
      }
    }
    throw new IllegalArgumentException("no encoding for " + value.getClass().getName());
  }

  private T read(CborReader in) {
    String name = in.text();
    Case<? extends T> found = byName.get(name);
    return found == null ? unknown.apply(name) : found.fields().read(in);
  }
}
