package io.tidemark.hibernate;

import java.lang.reflect.Member;
import java.util.EnumSet;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.generator.AnnotationBasedGenerator;
import org.hibernate.generator.BeforeExecutionGenerator;
import org.hibernate.generator.EventType;
import org.hibernate.generator.GeneratorCreationContext;

public final class TidemarkIdGenerator
    implements BeforeExecutionGenerator, AnnotationBasedGenerator<TidemarkId> {
  public native void initialize(TidemarkId a, Member b, GeneratorCreationContext c);

  public native Object generate(
      SharedSessionContractImplementor a, Object b, Object c, EventType d);

  public native EnumSet<EventType> getEventTypes();

  public native boolean allowMutation();
}
