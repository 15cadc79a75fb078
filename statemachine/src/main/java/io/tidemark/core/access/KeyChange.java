package io.tidemark.core.access;

import static java.util.Objects.requireNonNullElse;

import io.tidemark.access.Grants;
import io.tidemark.core.access.ApiKeyRecord.Terms;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * New values for the fields of a key. One that is null stays as it is.
 *
 * @param networks empty for any
 * @param idsPerSecond 0 for unlimited
 * @param lifeMillis how long the key is valid from now; 0 if it never expires
 */
public record KeyChange(
    @Nullable String description,
    @Nullable Grants grants,
    @Nullable List<String> networks,
    @Nullable Long idsPerSecond,
    @Nullable Long lifeMillis) {

  public KeyChange {
    networks = networks == null ? null : List.copyOf(networks);
  }

  ApiKeyRecord applyTo(ApiKeyRecord key, long nowMillis) {
    Terms old = key.terms();
    Terms terms =
        new Terms(
            requireNonNullElse(description, old.description()),
            requireNonNullElse(grants, old.grants()),
            requireNonNullElse(networks, old.networks()),
            requireNonNullElse(idsPerSecond, old.idsPerSecond()));
    if (lifeMillis == null) {
      return key.with(terms, key.lifetime().endMillis());
    }
    return key.with(terms, lifeMillis == 0 ? 0 : nowMillis + lifeMillis);
  }
}
