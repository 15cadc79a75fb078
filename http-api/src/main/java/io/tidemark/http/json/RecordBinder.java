package io.tidemark.http.json;

import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.node.service.request.DurationText;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Binds a request body to a record and checks its constraints. Unlike Jackson's own binding, it
 * continues after an error, so that the client sees all errors at once.
 *
 * <p>A component is required unless it is {@code @Nullable}; {@link NotNull} can supply the
 * message. Supported types are {@code String}, {@code Boolean}, {@code Integer}, {@code Long},
 * {@code Instant}, {@code Object} (any JSON value, bound as its text), records, lists of strings or
 * records, and maps of strings or of {@code Object} (see {@link JsonFields#alternatives}).
 * Supported constraints are {@link Min}, {@link Max}, {@link Size}, {@link LongAsString}, {@link
 * DurationString}, {@link NotJustSpaces} and {@link Validated}. A string whose {@link Schema#oneOf}
 * is an enum must name one of its constants; it stays a string so that a client can pass on values
 * that a later release adds.
 */
public final class RecordBinder {

  private static final Pattern INVISIBLE = Pattern.compile("[\\p{Z}\\p{Cc}\\p{Cf}]+");

  private static final ClassValue<RecordBinder> BINDERS =
      new ClassValue<>() {
        @Override
        protected RecordBinder computeValue(Class<?> type) {
          return new RecordBinder(type);
        }
      };

  private final List<Component> components;
  private final Constructor<?> constructor;

  private RecordBinder(Class<?> type) {
    this.components = Stream.of(type.getRecordComponents()).map(Component::new).toList();
    try {
      this.constructor =
          type.getConstructor(components.stream().map(each -> each.type).toArray(Class<?>[]::new));
    } catch (NoSuchMethodException e) {
      throw new IllegalArgumentException(type + " is not public", e);
    }
  }

  /**
   * Consumes the record's fields. The result is only valid if {@code fields} has no errors
   * afterwards.
   */
  public static <T> T bind(JsonFields fields, Class<T> type) {
    return type.cast(BINDERS.get(type).bind(fields));
  }

  private Object bind(JsonFields fields) {
    Object record = create(component -> component.bind(fields));
    if (record instanceof Validated validated) {
      validated.validate(fields);
    }
    return record;
  }

  private Object create(Function<Component, @Nullable Object> values) {
    try {
      return constructor.newInstance(components.stream().map(values).toArray());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("can't create a " + constructor.getName(), e);
    }
  }

  /** One component of a record. */
  private static final class Component {
    private final String name;
    private final Class<?> type;
    private final Class<?> itemType;
    private final boolean required;
    private final Method accessor;

    Component(RecordComponent component) {
      this.name = ApiJson.fieldName(component.getName());
      this.type = component.getType();
      this.itemType =
          component.getGenericType() instanceof ParameterizedType generic
              ? (Class<?>) List.of(generic.getActualTypeArguments()).getLast()
              : type;
      this.required = !component.getAnnotatedType().isAnnotationPresent(Nullable.class);
      this.accessor = component.getAccessor();
    }

    @Nullable Object bind(JsonFields fields) {
      boolean given = fields.has(name);
      Object value = read(fields);
      if (!given && required) {
        NotNull notNull = accessor.getAnnotation(NotNull.class);
        fields.addError(name, notNull == null ? "is required" : notNull.message());
      }
      if (!given || value == null) {
        return placeholder();
      }
      String violation = violation(value);
      if (violation != null) {
        fields.addError(name, violation);
        return placeholder();
      }
      return value;
    }

    private @Nullable Object read(JsonFields fields) {
      if (type == Object.class || accessor.isAnnotationPresent(DurationString.class)) {
        return fields.document(name).orElse(null);
      } else if (type == String.class) {
        return fields.text(name).orElse(null);
      } else if (type == Boolean.class) {
        return fields.flag(name);
      } else if (type == Integer.class || type == Long.class) {
        return number(fields);
      } else if (type == Instant.class) {
        return fields.time(name).orElse(null);
      } else if (type == Map.class) {
        return itemType == String.class ? fields.texts(name) : fields.alternatives(name);
      } else if (type == List.class) {
        return itemType == String.class
            ? fields.strings(name)
            : fields.objects(name).stream().map(BINDERS.get(itemType)::bind).toList();
      }
      return fields.object(name).map(BINDERS.get(type)::bind).orElse(null);
    }

    private @Nullable Object number(JsonFields fields) {
      Min min = accessor.getAnnotation(Min.class);
      Max max = accessor.getAnnotation(Max.class);
      long bound = type == Integer.class ? Integer.MAX_VALUE : Long.MAX_VALUE;
      OptionalLong number =
          accessor.isAnnotationPresent(LongAsString.class)
              ? fields.wideInteger(name)
              : fields.integer(
                  name, min == null ? -bound - 1 : min.value(), max == null ? bound : max.value());
      if (number.isEmpty()) {
        return null;
      }
      return type == Integer.class
          ? (Object) (int) number.getAsLong()
          : (Object) number.getAsLong();
    }

    private @Nullable String violation(Object value) {
      Schema schema = accessor.getAnnotation(Schema.class);
      for (Class<?> values : schema == null ? new Class<?>[0] : schema.oneOf()) {
        if (ApiNames.find(values, value.toString()).isEmpty()) {
          return "must be one of " + ApiNames.list(values);
        }
      }
      DurationString duration = accessor.getAnnotation(DurationString.class);
      if (duration != null && !List.of(duration.or()).contains(value.toString())) {
        if (duration.years() && DurationText.parseWithYears(value.toString()).isEmpty()) {
          return DurationText.FAULT_WITH_YEARS;
        }
        if (!duration.years() && DurationText.parse(value.toString()).isEmpty()) {
          return DurationText.FAULT;
        }
      }
      if (accessor.isAnnotationPresent(NotJustSpaces.class)
          && INVISIBLE.matcher(value.toString()).matches()) {
        return "must not be blank";
      }
      // Only a @LongAsString can be out of range here; other numbers were checked when read.
      Min min = accessor.getAnnotation(Min.class);
      if (min != null && value instanceof Long number && number < min.value()) {
        return "must be at least " + min.value();
      }
      Max max = accessor.getAnnotation(Max.class);
      if (max != null && value instanceof Long number && number > max.value()) {
        return "must be at most " + max.value();
      }
      Size size = accessor.getAnnotation(Size.class);
      return size == null ? null : violation(size, value);
    }

    private static @Nullable String violation(Size size, Object value) {
      int length = value instanceof List<?> list ? list.size() : value.toString().length();
      String unit = value instanceof List ? "items" : "characters";
      if (length >= size.min() && length <= size.max()) {
        return null;
      } else if (!size.message().startsWith("{")) { // The default is a key of a resource bundle.
        return size.message();
      }
      return size.min() == 0
          ? "has more than %d %s".formatted(size.max(), unit)
          : "must have %d to %d %s".formatted(size.min(), size.max(), unit);
    }

    /** Stands in for a missing or invalid value, so that the remaining rules can be checked. */
    private @Nullable Object placeholder() {
      if (!required) {
        return null;
      } else if (type.isRecord()) {
        return BINDERS.get(type).create(Component::placeholder);
      }
      return Map.of(
              String.class,
              "",
              Object.class,
              "",
              Boolean.class,
              false,
              Integer.class,
              0,
              Long.class,
              0L,
              Instant.class,
              Instant.EPOCH,
              List.class,
              List.of(),
              Map.class,
              Map.of())
          .get(type);
    }
  }
}
