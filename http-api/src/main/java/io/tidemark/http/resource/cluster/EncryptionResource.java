package io.tidemark.http.resource.cluster;

import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Idempotent;
import io.tidemark.http.annotation.Irreversible;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.cluster.EncryptionStatus;
import io.tidemark.http.api.cluster.KeyRotationRequest;
import io.tidemark.http.edge.EmptyBody;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.resource.Services;
import io.tidemark.node.operate.encryption.EncryptionService.KeyKind;
import io.tidemark.node.service.request.Problem.Code;
import java.util.Locale;

/** {@code /v1/cluster/encryption}: encryption at rest. */
@Controller(value = "/v1/cluster/encryption", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Cluster")
final class EncryptionResource {

  private final Services services;

  EncryptionResource(Services services) {
    this.services = services;
  }

  /** Show the encryption keys, and how far each member's files use them. */
  @Get
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.MONITOR)
  EncryptionStatus getEncryption() {
    return EncryptionStatus.of(services.open().encryption().status());
  }

  /** Enable encryption at rest. The members then encrypt their files in the background. */
  @Post("/enable")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.OPERATE)
  @EmptyBody
  @Errors({Code.MEMBER_NOT_READY, Code.MEMBER_UNFIT})
  @Irreversible("encryption can't be turned off, and the data is lost without its master key")
  EncryptionStatus enableEncryption(Exchange exchange) {
    return EncryptionStatus.of(services.open().encryption().enable(exchange.context()));
  }

  /** Rotate the master key or the data key. The members then replace files in the background. */
  @Post("/rotate")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.OPERATE)
  @Errors({
    Code.MEMBER_NOT_READY,
    Code.MEMBER_UNFIT,
    Code.ENCRYPTION_CONFLICT,
    Code.PRECONDITION_FAILED
  })
  EncryptionStatus rotateEncryptionKey(Exchange exchange, @Body KeyRotationRequest request) {
    KeyKind kind = KeyKind.valueOf(request.key().toUpperCase(Locale.ROOT));
    return EncryptionStatus.of(
        services.open().encryption().rotate(exchange.context(), kind, request.replaces()));
  }
}
