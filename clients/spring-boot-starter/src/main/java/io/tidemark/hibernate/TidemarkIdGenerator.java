package io.tidemark.hibernate;

import io.tidemark.client.TidemarkClient;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.EnumSet;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.hibernate.HibernateException;
import org.hibernate.engine.config.spi.ConfigurationService;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.generator.AnnotationBasedGenerator;
import org.hibernate.generator.BeforeExecutionGenerator;
import org.hibernate.generator.EventType;
import org.hibernate.generator.EventTypeSets;
import org.hibernate.generator.GeneratorCreationContext;
import org.jspecify.annotations.Nullable;

/** The Hibernate generator behind {@link TidemarkId}. */
public final class TidemarkIdGenerator
    implements BeforeExecutionGenerator, AnnotationBasedGenerator<TidemarkId> {
  private static final long serialVersionUID = 1;

  private static final Map<Class<?>, Function<String, Object>> READERS =
      Map.of(
          String.class, id -> id,
          Long.class, Long::valueOf,
          long.class, Long::valueOf,
          Integer.class, Integer::valueOf,
          int.class, Integer::valueOf,
          UUID.class, UUID::fromString);

  private transient @Nullable Supplier<String> ids;
  private transient @Nullable Function<String, Object> reader;
  private boolean primitive;

  /** Newer versions of Hibernate call this through an overload that older versions lack. */
  @Override
  @SuppressWarnings("removal")
  public void initialize(TidemarkId annotation, Member member, GeneratorCreationContext context) {
    ConfigurationService settings =
        context.getServiceRegistry().getService(ConfigurationService.class);
    Object source = settings == null ? null : settings.getSettings().get(TidemarkId.CLIENT);
    Class<?> type =
        member instanceof Field field ? field.getType() : ((Method) member).getReturnType();
    primitive = type.isPrimitive();
    reader = READERS.get(type);
    if (reader == null) {
      throw new HibernateException(
          "%s can't hold an ID: it must be a String, Long, Integer or UUID".formatted(member));
    }
    ids =
        switch (source) {
          case TidemarkClient client -> client.ids(annotation.value())::next;
          case InMemoryIds inMemory -> () -> inMemory.next(type);
          case null, default ->
              throw new HibernateException(
                  "%s needs a TidemarkClient as the setting %s"
                      .formatted(member, TidemarkId.CLIENT));
        };
  }

  @Override
  public Object generate(
      SharedSessionContractImplementor session,
      Object owner,
      @Nullable Object currentValue,
      EventType eventType) {
    // For a key, Hibernate never passes the current value.
    if (currentValue != null && !(primitive && ((Number) currentValue).longValue() == 0)) {
      return currentValue;
    }
    Supplier<String> source = ids;
    Function<String, Object> read = reader;
    if (source == null || read == null) {
      throw new IllegalStateException("the generator was not initialized");
    }
    return read.apply(source.get());
  }

  /** Without this, Hibernate 7 ignores later changes to the field. Hibernate 6 lacks the method. */
  @Override
  public boolean allowMutation() {
    return true;
  }

  @Override
  public EnumSet<EventType> getEventTypes() {
    return EventTypeSets.INSERT_ONLY;
  }
}
