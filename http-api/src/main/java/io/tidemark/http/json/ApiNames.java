package io.tidemark.http.json;

import io.tidemark.access.Role;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The names by which enum constants appear in the API. */
public final class ApiNames {

  private ApiNames() {}

  /** Returns the name of a constant, normally its Java name in lower case. */
  public static String of(Enum<?> constant) {
    return constant instanceof Role role ? role.word() : constant.name().toLowerCase(Locale.ROOT);
  }

  /** Lists the names of an enum's constants, for messages. */
  public static String list(Class<?> type) {
    return Arrays.stream(type.getEnumConstants())
        .map(constant -> of((Enum<?>) constant))
        .collect(Collectors.joining(", "));
  }

  /** Returns the constant of an enum with the given name. */
  public static <E> Optional<E> find(Class<E> type, @Nullable String name) {
    return Arrays.stream(type.getEnumConstants())
        .filter(constant -> of((Enum<?>) constant).equals(name))
        .findFirst();
  }
}
