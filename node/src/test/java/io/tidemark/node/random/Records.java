package io.tidemark.node.random;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reads and changes nested records by paths such as {@code sequence.numbering.earlyMillis}. */
public final class Records {
  private Records() {}

  /** Returns the paths of all fields that a type can have, through all its sealed subtypes. */
  static SortedSet<String> paths(Class<?> type) {
    SortedSet<String> paths = new TreeSet<>();
    addPaths(type, "", paths);
    return paths;
  }

  private static void addPaths(Class<?> type, String path, Set<String> paths) {
    if (type.isRecord()) {
      for (RecordComponent field : type.getRecordComponents()) {
        addPaths(field.getType(), child(path, field), paths);
      }
    } else if (type.isInterface() && type.isSealed()) {
      for (Class<?> subtype : type.getPermittedSubclasses()) {
        addPaths(subtype, path, paths);
      }
    } else {
      paths.add(path);
    }
  }

  /** Returns the values of a record by their paths, without those that are null. */
  static Map<String, Object> values(Record record) {
    Map<String, Object> values = new LinkedHashMap<>();
    addValues(record, "", values);
    return values;
  }

  private static void addValues(@Nullable Object value, String path, Map<String, Object> values) {
    if (value instanceof Record record) {
      for (RecordComponent field : record.getClass().getRecordComponents()) {
        addValues(get(record, field), child(path, field), values);
      }
    } else if (value != null) {
      values.put(path, value);
    }
  }

  /** Returns a copy with another value, or an equal one if the record has no such field. */
  public static <R extends Record> R with(
      Class<R> type, R record, String path, @Nullable Object value) {
    return type.cast(with(record, List.of(path.split("\\.", -1)), value));
  }

  private static Record with(Record record, List<String> path, @Nullable Object value) {
    RecordComponent[] fields = record.getClass().getRecordComponents();
    @Nullable Object[] arguments = new @Nullable Object[fields.length];
    for (int i = 0; i < fields.length; i++) {
      arguments[i] = get(record, fields[i]);
      if (!fields[i].getName().equals(path.getFirst())) {
        continue;
      }
      if (path.size() == 1) {
        arguments[i] = value;
      } else if (arguments[i] instanceof Record inner) {
        arguments[i] = with(inner, path.subList(1, path.size()), value);
      }
    }
    Class<?>[] types = Arrays.stream(fields).map(RecordComponent::getType).toArray(Class<?>[]::new);
    try {
      return record.getClass().getConstructor(types).newInstance(arguments);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("can't set %s to %s".formatted(path, value), e);
    }
  }

  private static @Nullable Object get(Record record, RecordComponent field) {
    try {
      return field.getAccessor().invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("can't read " + field, e);
    }
  }

  private static String child(String path, RecordComponent field) {
    return path.isEmpty() ? field.getName() : path + "." + field.getName();
  }
}
