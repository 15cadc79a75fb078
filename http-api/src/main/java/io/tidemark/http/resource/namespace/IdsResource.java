package io.tidemark.http.resource.namespace;

import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.QueryValue;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.enums.ParameterIn;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Idempotent;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.id.DecodeRequest;
import io.tidemark.http.api.id.DecodedId;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.resource.Services;
import io.tidemark.node.service.request.Problem.Code;
import io.tidemark.node.service.request.ProblemException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** {@code /v1/ids}: decodes IDs. */
@Controller(value = IdsResource.PATH, consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "IDs")
final class IdsResource {

  static final String PATH = "/v1/ids";

  /** An upper bound on the length of IDs of every kind. */
  private static final int ID_LENGTH_MAX = 256;

  private final Services services;

  IdsResource(Services services) {
    this.services = services;
  }

  /**
   * Decode an ID.
   *
   * @param namespace the namespace that issued the ID
   */
  @Get("/{+id}")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.READ)
  @Parameter(name = "id", in = ParameterIn.PATH, description = "the ID, which may have slashes")
  @Errors({Code.NAMESPACE_NOT_FOUND, Code.ID_INVALID})
  DecodedId getId(Exchange exchange, @QueryValue @Nullable String namespace) {
    // Read the raw path, because Micronaut decodes a plus as a space, as in form data.
    return decode(exchange, exchange.getUri().getPath().substring(PATH.length() + 1), namespace);
  }

  /** Decode an ID that can't be sent in a path. */
  @Post("/decode")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.READ)
  @Errors({Code.NAMESPACE_NOT_FOUND, Code.ID_INVALID})
  DecodedId decodeId(Exchange exchange, @Body DecodeRequest body) {
    return decode(exchange, body.id(), body.namespace());
  }

  private DecodedId decode(Exchange exchange, String id, @Nullable String name) {
    Optional<NamespaceName> namespace = Requests.namespace("namespace", name);
    if (id.length() > ID_LENGTH_MAX) {
      String detail =
          "the ID has more than %d characters, so it is not valid".formatted(ID_LENGTH_MAX);
      throw ProblemException.refused(Code.ID_INVALID, detail);
    }
    if (namespace.isPresent()) {
      services.require(exchange, Permission.READ, namespace.get());
    }
    return DecodedId.of(id, services.open().decoding().decode(exchange.context(), id, namespace));
  }
}
