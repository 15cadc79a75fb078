package io.tidemark.http.resource.cluster;

import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Post;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.value.NodeName;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Idempotent;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.cluster.DrainRequest;
import io.tidemark.http.api.cluster.DrainState;
import io.tidemark.http.edge.EmptyBody;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.resource.Services;
import io.tidemark.node.service.request.Problem.Code;

/** {@code POST /v1/cluster/members/{name}/drain} and {@code undrain}. */
@Controller(
    value = "/v1/cluster/members/{name}",
    consumes = MediaType.ALL,
    produces = MediaType.ALL)
@Tag(name = "Cluster")
final class DrainResource {

  private final Services services;

  DrainResource(Services services) {
    this.services = services;
  }

  /** Drain a member. */
  @Post("/drain")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.OPERATE)
  @Errors({Code.MEMBER_NOT_FOUND, Code.LAST_SERVING_MEMBER})
  DrainState drainMember(@PathVariable String name, @Body DrainRequest body) {
    return change(Requests.member(name), true, Boolean.TRUE.equals(body.force()));
  }

  /** Return a drained member to service. */
  @Post("/undrain")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.OPERATE)
  @EmptyBody
  @Errors(Code.MEMBER_NOT_FOUND)
  DrainState undrainMember(@PathVariable String name) {
    return change(Requests.member(name), false, false);
  }

  private DrainState change(NodeName member, boolean drained, boolean force) {
    return DrainState.of(services.operating().operations().drain(member, drained, force));
  }
}
