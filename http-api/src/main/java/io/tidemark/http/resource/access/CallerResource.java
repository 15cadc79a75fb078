package io.tidemark.http.resource.access;

import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.swagger.v3.oas.annotations.security.SecurityRequirement;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.PerTenant;
import io.tidemark.http.annotation.PublicRoute;
import io.tidemark.http.api.access.CallerIdentity;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.RequestContexts;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.resource.Services;
import io.tidemark.node.ServiceSet;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem.Code;
import io.tidemark.node.service.request.ProblemException;
import java.util.List;

/** {@code GET /v1/caller}: the identity and the permissions behind a credential. */
@Controller(consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Access")
final class CallerResource {

  private final Services services;
  private final Admission admission;
  private final RequestContexts contexts;

  CallerResource(Services services, Admission admission, RequestContexts contexts) {
    this.services = services;
    this.admission = admission;
    this.contexts = contexts;
  }

  /** Get the caller's identity and permissions. Needs neither a permission nor a quorum. */
  @Get("/v1/caller")
  @Cost(Cost.Size.SMALL)
  @PublicRoute // Any valid credential may learn about itself.
  @PerTenant
  @SecurityRequirement(name = "bearer")
  @Errors({Code.CREDENTIALS_REQUIRED, Code.CREDENTIALS_INVALID})
  CallerIdentity getCaller(Exchange exchange) {
    ServiceSet open = services.open(); // A starting node doesn't know any credential yet.
    Caller caller = admission.authenticate(contexts.credential(exchange)).orThrow();
    if (!caller.fault().isEmpty()) {
      throw ProblemException.refused(Code.CREDENTIALS_INVALID, caller.fault());
    }
    if (caller.isAnonymous() && !caller.open()) {
      throw ProblemException.refused(
          Code.CREDENTIALS_REQUIRED,
          "this needs a key or a token, sent as Authorization: Bearer tmk_...");
    }
    String tenant = exchange.parameter("tenant").orElse(null);
    if (tenant != null) {
      caller = admission.switchTenant(caller, Requests.tenant("tenant", tenant)).orThrow();
    }
    String principal = caller.principal().text();
    String name = open.access().names(caller, List.of(principal)).get(principal);
    return CallerIdentity.of(caller, name, admission);
  }
}
