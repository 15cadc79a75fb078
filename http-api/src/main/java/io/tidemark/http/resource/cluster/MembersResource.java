package io.tidemark.http.resource.cluster;

import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.QueryValue;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.value.NodeName;
import io.tidemark.http.annotation.Confidential;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Idempotent;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.cluster.AddRequest;
import io.tidemark.http.api.cluster.MemberChangeResponse;
import io.tidemark.http.api.cluster.ReplaceRequest;
import io.tidemark.http.edge.EmptyBody;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.http.resource.Services;
import io.tidemark.node.cluster.peer.MemberChange;
import io.tidemark.node.cluster.peer.MemberChange.Action;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.operate.MembershipService.Changed;
import io.tidemark.node.service.request.Problem.Code;
import org.jspecify.annotations.Nullable;

/** {@code /v1/cluster/members}: membership changes. Every change is idempotent. */
@Controller(value = "/v1/cluster/members", consumes = MediaType.ALL, produces = MediaType.ALL)
@Confidential // A member receives the whole state. Rejoining one begins with its removal.
@Tag(name = "Cluster")
@ApiResponse(
    responseCode = "200",
    content = @Content(schema = @Schema(implementation = MemberChangeResponse.class)))
@ApiResponse(
    responseCode = "202",
    content = @Content(schema = @Schema(implementation = MemberChangeResponse.class)))
@Errors({
  Code.MEMBER_NOT_FOUND,
  Code.MEMBER_NOT_READY,
  Code.MEMBER_UNFIT,
  Code.MEMBERSHIP_CONFLICT,
  Code.QUORUM_AT_RISK
})
final class MembersResource {

  private static final String EXPECTED = "configuration_index";
  private static final String IF_INDEX =
      "apply the change only if the last membership change has this index";

  private final Services services;

  MembersResource(Services services) {
    this.services = services;
  }

  /** Add a node that is waiting to join. */
  @Post
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.OPERATE)
  HttpResponse<MemberChangeResponse> addMember(
      @Body AddRequest body,
      @QueryValue(EXPECTED)
          @Parameter(description = IF_INDEX, schema = @Schema(implementation = Long.class))
          @Nullable String index) {
    Action action = "listener".equals(body.role()) ? Action.ADD_LISTENER : Action.ADD;
    HostPort address = HostPort.parse(body.raftAddress());
    return apply(
        new MemberChange(action, new NodeName(body.name()), address, null, expected(index)));
  }

  /** Promote a listener to voter. */
  @Post("/{name}/promote")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.OPERATE)
  @EmptyBody
  HttpResponse<MemberChangeResponse> promoteMember(
      @PathVariable String name,
      @QueryValue(EXPECTED)
          @Parameter(description = IF_INDEX, schema = @Schema(implementation = Long.class))
          @Nullable String index) {
    return apply(
        new MemberChange(Action.PROMOTE, Requests.member(name), null, null, expected(index)));
  }

  /** Replace a voter with another node. */
  @Post("/{name}/replace")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.OPERATE)
  HttpResponse<MemberChangeResponse> replaceMember(
      @PathVariable String name,
      @Body ReplaceRequest body,
      @QueryValue(EXPECTED)
          @Parameter(description = IF_INDEX, schema = @Schema(implementation = Long.class))
          @Nullable String index) {
    HostPort address = body.raftAddress() == null ? null : HostPort.parse(body.raftAddress());
    NodeName by = new NodeName(body.by());
    return apply(
        new MemberChange(Action.REPLACE, Requests.member(name), address, by, expected(index)));
  }

  /** Remove a member. */
  @Delete("/{name}")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.OPERATE)
  HttpResponse<MemberChangeResponse> removeMember(
      @PathVariable String name,
      @QueryValue(EXPECTED)
          @Parameter(description = IF_INDEX, schema = @Schema(implementation = Long.class))
          @Nullable String index) {
    return apply(
        new MemberChange(Action.REMOVE, Requests.member(name), null, null, expected(index)));
  }

  private HttpResponse<MemberChangeResponse> apply(MemberChange change) {
    Changed changed = services.operating().membership().change(change);
    return HttpResponse.status(changed.done() ? HttpStatus.OK : HttpStatus.ACCEPTED)
        .body(MemberChangeResponse.of(change.node(), changed));
  }

  /** Parses the configuration index that the change is conditional on. */
  private static long expected(@Nullable String text) {
    if (text == null) {
      return MemberChange.ANY_INDEX;
    }
    try {
      long index = Long.parseLong(text);
      if (index >= 0) {
        return index;
      }
    } catch (NumberFormatException e) {
      // Reported below.
    }
    throw HttpProblems.invalid(
        EXPECTED, "is not a log index; GET /v1/cluster returns the current one");
  }
}
