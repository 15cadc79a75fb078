package io.tidemark.http;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;

/** Copies records that the product never has to change. */
final class Records {

  private Records() {}

  /** Returns a copy with another value for one component. */
  static <R extends Record> R with(Class<R> type, R original, String name, Object value) {
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types = new Class<?>[components.length];
    Object[] values = new Object[components.length];
    try {
      Method replaced = type.getMethod(name);
      for (int i = 0; i < components.length; i++) {
        Method accessor = components[i].getAccessor();
        types[i] = components[i].getType();
        values[i] = accessor.equals(replaced) ? value : accessor.invoke(original);
      }
      return type.getConstructor(types).newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("can't set %s of %s".formatted(name, type), e);
    }
  }
}
