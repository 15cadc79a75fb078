package io.tidemark.http.resource.access;

import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.Put;
import io.micronaut.http.annotation.Status;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.AccessKeyId;
import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Idempotent;
import io.tidemark.http.annotation.Irreversible;
import io.tidemark.http.annotation.PublicRoute;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.access.Access;
import io.tidemark.http.api.access.AccessChange;
import io.tidemark.http.api.access.AccessCheck;
import io.tidemark.http.api.access.AccessRequest;
import io.tidemark.http.api.access.Key;
import io.tidemark.http.api.access.Proof;
import io.tidemark.http.api.access.RootKeyRequest;
import io.tidemark.http.api.access.Verdict;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.json.ApiNames;
import io.tidemark.http.resource.Services;
import io.tidemark.node.access.AccessControlService;
import io.tidemark.node.service.request.Problem.Code;
import java.util.Optional;

/** {@code /v1/access}: the access mode, permission checks and root key recovery. */
@Controller(value = "/v1/access", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Access")
final class AccessResource {

  private final Services services;

  AccessResource(Services services) {
    this.services = services;
  }

  /** Get the access mode. */
  @Get
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.ROOT)
  Access getAccess() {
    return Access.of(access().access());
  }

  /** Set the access mode. */
  @Put
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.ROOT)
  AccessChange setAccess(Exchange exchange, @Body AccessRequest body) {
    return AccessChange.of(access().setMode(exchange.context(), body.toMode()));
  }

  /** Check whether a key has a permission. */
  @Post("/check")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.AUDIT)
  @Errors(Code.KEY_NOT_FOUND)
  Verdict checkAccess(Exchange exchange, @Body AccessCheck body) {
    AccessKeyId key = new AccessKeyId(body.key());
    Permission permission = ApiNames.find(Permission.class, body.permission()).orElseThrow();
    Optional<NamespaceName> namespace =
        Optional.ofNullable(body.namespace()).map(NamespaceName::new);
    return Verdict.of(access().check(exchange.context(), key, permission, namespace));
  }

  /** Get the path of the file that proves ownership of the node. */
  @Get("/proof")
  @Cost(Cost.Size.SMALL)
  @PublicRoute
  Proof getProof() {
    return new Proof(access().proofFile().toString());
  }

  /** Create a new root key with proof of ownership. Revokes all other root keys. */
  @Post("/root-key")
  @Cost(Cost.Size.SMALL)
  @PublicRoute
  @Status(HttpStatus.CREATED)
  @Errors(Code.CREDENTIALS_INVALID)
  @Irreversible("all other root keys are revoked")
  HttpResponse<Key> resetRootKey(Exchange exchange, @Body RootKeyRequest body) {
    return HttpResponse.created(
        Key.withSecret(access().resetRootKey(exchange.context(), body.proof())));
  }

  private AccessControlService access() {
    return services.open().access();
  }
}
