package io.tidemark.http.api.access;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.http.json.FieldErrors;
import io.tidemark.http.json.LongAsString;
import io.tidemark.http.json.Validated;
import org.jspecify.annotations.Nullable;

/**
 * The quotas of a tenant.
 *
 * @param idsPerSecond null for no limit
 * @param idsPerDay null for no limit
 * @param namespaces maximum number of namespaces; null for no limit
 */
@Schema(name = "TenantLimits")
public record TenantQuotas(
    @LongAsString @Nullable Long idsPerSecond,
    @LongAsString @Nullable Long idsPerDay,
    // Read like the others, from a string or a number, but written as a number.
    @LongAsString
        @JsonFormat(shape = JsonFormat.Shape.NUMBER)
        @Schema(type = "integer", format = "int64")
        @Nullable Long namespaces)
    implements Validated {

  public static TenantQuotas of(TenantLimits limits) {
    return new TenantQuotas(
        Limits.toApi(limits.idsPerSecond()),
        Limits.toApi(limits.idsPerDay()),
        Limits.toApi(limits.namespaces()));
  }

  @Override
  public void validate(FieldErrors errors) {
    Limits.check(errors, "namespaces", namespaces);
    if (Limits.toNode(namespaces) > TenantLimits.NAMESPACES_MAX) {
      errors.addError("namespaces", "must not be above %d".formatted(TenantLimits.NAMESPACES_MAX));
    }
    Limits.check(errors, "ids_per_second", idsPerSecond);
    Limits.check(errors, "ids_per_day", idsPerDay);
  }
}
