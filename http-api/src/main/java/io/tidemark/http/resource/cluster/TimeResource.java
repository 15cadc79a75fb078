package io.tidemark.http.resource.cluster;

import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Patch;
import io.micronaut.http.annotation.Post;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.time.TimeCommand;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Idempotent;
import io.tidemark.http.annotation.Irreversible;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.cluster.AcceptTimeRequest;
import io.tidemark.http.api.cluster.ClusterTime;
import io.tidemark.http.api.cluster.StepLimitRequest;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.resource.Services;
import io.tidemark.node.service.request.Problem.Code;

/** {@code /v1/cluster/time}: replicated time and its step limit. */
@Controller(value = "/v1/cluster/time", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Cluster")
final class TimeResource {

  private final Services services;

  TimeResource(Services services) {
    this.services = services;
  }

  /** Get replicated time, its step limit and any held step. */
  @Get
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.MONITOR)
  ClusterTime getClusterTime() {
    return ClusterTime.of(services.open().time().get());
  }

  /** Change the step limit of replicated time. */
  @Patch
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.OPERATE)
  @Errors({Code.UNKNOWN_FEATURE, Code.TIME_HELD})
  ClusterTime setTimeStepLimit(Exchange exchange, @Body StepLimitRequest body) {
    return ClusterTime.of(services.open().time().change(exchange.context(), body.toCommand()));
  }

  /** Accept a held step of replicated time. This can't be undone. */
  @Post("/accept")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.OPERATE)
  @Errors({Code.UNKNOWN_FEATURE, Code.PRECONDITION_FAILED})
  @Irreversible("replicated time never moves back")
  ClusterTime acceptTimeStep(Exchange exchange, @Body AcceptTimeRequest body) {
    TimeCommand accept = new TimeCommand.AcceptStep(body.time().toEpochMilli());
    return ClusterTime.of(services.open().time().change(exchange.context(), accept));
  }
}
