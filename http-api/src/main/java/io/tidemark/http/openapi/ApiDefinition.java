package io.tidemark.http.openapi;

import io.micronaut.openapi.annotation.OpenAPIExtraSchema;
import io.swagger.v3.oas.annotations.OpenAPIDefinition;
import io.swagger.v3.oas.annotations.enums.SecuritySchemeIn;
import io.swagger.v3.oas.annotations.enums.SecuritySchemeType;
import io.swagger.v3.oas.annotations.info.Info;
import io.swagger.v3.oas.annotations.info.License;
import io.swagger.v3.oas.annotations.security.SecurityScheme;
import io.swagger.v3.oas.annotations.servers.Server;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.http.api.ProblemDetails;

/** The parts of the OpenAPI document that belong to no route. */
@OpenAPIDefinition(
    info =
        @Info(
            title = "Tidemark",
            // The API version. The release is only disclosed by GET /version, to authorized
            // callers.
            version = "1",
            description =
                """
                Any node can serve any request. Bodies are JSON, and unknown request fields are rejected. \
                IDs and sequence values are strings, because many clients store numbers as doubles. Later \
                releases may add response fields and enumerated values, and clients must tolerate both. \
                Every response has an `X-Request-Id` header, which echoes the request's if it had one. \
                A write refuses `If-Match`, `If-None-Match` and `Idempotency-Key` with 422 unless it lists \
                the header. One with `x-idempotent: true` is safe to repeat, and accepts a key without storing it.\
                """,
            license = @License(name = "Apache-2.0", identifier = "Apache-2.0")),
    servers = @Server(url = "/"),
    tags = {
      @Tag(
          name = "IDs",
          description = "Issue and decode IDs, and look up the numbers of documents."),
      @Tag(
          name = "Files",
          description = "Import the export of another system, or reconcile it with the register."),
      @Tag(name = "Search", description = "Find out what an ID, a ref or a request id stands for."),
      @Tag(name = "Namespaces", description = "Manage the rules by which IDs are generated."),
      @Tag(
          name = "Transactions",
          description = "Assign several numbers atomically, and undo steps in other systems."),
      @Tag(name = "Leases", description = "Lease names and worker numbers, with fencing tokens."),
      @Tag(name = "Events", description = "Read and verify the audit log."),
      @Tag(name = "Access", description = "Manage API keys, tokens, tenants and the access mode."),
      @Tag(
          name = "Cluster",
          description = "Inspect the cluster, change its members and take snapshots."),
      @Tag(name = "Node", description = "Check the health of one node and troubleshoot it.")
    })
@SecurityScheme(
    name = "bearer",
    type = SecuritySchemeType.HTTP,
    scheme = "bearer",
    description = "An API key or a token. Required once access control is enforced.")
@SecurityScheme(
    name = "api_key",
    type = SecuritySchemeType.APIKEY,
    in = SecuritySchemeIn.HEADER,
    paramName = "X-API-Key",
    description = "The same credential, for clients that can't set `Authorization`.")
@OpenAPIExtraSchema(classes = ProblemDetails.class)
final class ApiDefinition {
  private ApiDefinition() {}
}
