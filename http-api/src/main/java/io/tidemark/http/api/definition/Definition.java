package io.tidemark.http.api.definition;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;

/**
 * The settings of one object, without its status.
 *
 * @param type what is defined
 * @param tenant the tenant that it belongs to, or is
 * @param name its name
 * @param fields the body of the PUT with {@code replace} that stores it, without defaults
 */
public record Definition(
    @Schema(oneOf = ObjectType.class) String type,
    String tenant,
    String name,
    Map<String, Object> fields) {

  /** The objects that have a definition, in the order in which they can be created. */
  public enum ObjectType {
    TENANT,
    TOKEN_ISSUER,
    NAMESPACE
  }
}
