package io.tidemark.hibernate;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.hibernate.annotations.IdGeneratorType;
import org.hibernate.annotations.ValueGenerationType;

/**
 * Assigns new entities a prefetched ID from a Tidemark namespace.
 *
 * <pre>{@code @Id @TidemarkId("orders") private Long id;}</pre>
 *
 * <p>The field may be a {@code String}, {@code Long}, {@code Integer} or {@code UUID}, provided
 * that the namespace's IDs fit that type.
 *
 * <p>A field that isn't the key gets its ID when the row is inserted, unless it already has a
 * value.
 */
@IdGeneratorType(TidemarkIdGenerator.class)
@ValueGenerationType(generatedBy = TidemarkIdGenerator.class)
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.FIELD, ElementType.METHOD})
public @interface TidemarkId {

  /** The Hibernate setting that holds the {@code TidemarkClient}. The starter sets it. */
  String CLIENT = "tidemark.client";

  /** The namespace. */
  String value();
}
