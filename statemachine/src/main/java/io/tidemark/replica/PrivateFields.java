package io.tidemark.replica;

import java.lang.reflect.Field;

/** Reads Ratis' private fields. Check the callers when upgrading Ratis. */
final class PrivateFields {

  private PrivateFields() {}

  /** Returns the value of a field that the object's own class declares. */
  static Object read(Object owner, String name) {
    try {
      Field field = owner.getClass().getDeclaredField(name);
      field.setAccessible(true);
      return field.get(owner);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(
          "this version of Ratis has no %s.%s".formatted(owner.getClass().getName(), name), e);
    }
  }
}
