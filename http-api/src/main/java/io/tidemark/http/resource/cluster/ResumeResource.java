package io.tidemark.http.resource.cluster;

import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Post;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.restore.RestoreCommand.ResumeMatching;
import io.tidemark.core.value.FieldFault;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Idempotent;
import io.tidemark.http.annotation.Irreversible;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.namespace.ResumeMatchingRequest;
import io.tidemark.http.api.namespace.ResumedMatching;
import io.tidemark.http.api.namespace.ResumedMatching.HeldSequence;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.resource.Services;
import io.tidemark.node.namespace.mark.PatternResumes;
import io.tidemark.node.service.request.Problem.Code;
import io.tidemark.node.service.request.ProblemException;
import java.util.List;

/** {@code /v1/cluster/resume}: ends the holds of a restore across namespaces and tenants. */
@Controller(value = "/v1/cluster/resume", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Cluster")
final class ResumeResource {

  private final Services services;

  ResumeResource(Services services) {
    this.services = services;
  }

  /**
   * Resume the namespaces that match a pattern, after a restore. They accept new refs, idempotency
   * keys and transactions again.
   */
  @Post
  @Idempotent
  @Cost(Cost.Size.LARGE)
  @RequiresPermission(Permission.ROOT)
  @Errors({Code.SEQUENCE_EXHAUSTED, Code.LIMIT_REACHED, Code.UNKNOWN_FEATURE})
  @Irreversible("the hold can't be put back, and the counters never move back")
  ResumedMatching resumeMatchingNamespaces(Exchange exchange, @Body ResumeMatchingRequest body) {
    NamespacePattern pattern =
        NamespacePattern.parse(body.pattern(), exchange.context().tenant())
            .orElseThrow(ResumeResource::invalidPattern);
    boolean dryRun = Boolean.TRUE.equals(body.dryRun());
    ResumeMatching command = new ResumeMatching(pattern, Boolean.TRUE.equals(body.skipBound()));
    PatternResumes.Sequences gapless =
        services.open().holds().resumeMatching(exchange.context(), command, dryRun);
    return new ResumedMatching(
        pattern.tenant() + "/" + pattern.name(),
        dryRun,
        gapless.count(),
        gapless.listed().stream().map(HeldSequence::of).toList());
  }

  private static ProblemException invalidPattern() {
    String detail = "must be like orders, orders-*, acme/* or */*";
    return ProblemException.refused(
        Code.REQUEST_INVALID, "pattern " + detail, List.of(new FieldFault("pattern", detail)));
  }
}
