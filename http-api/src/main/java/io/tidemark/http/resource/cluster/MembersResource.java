package io.tidemark.http.resource.cluster;

import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Post;
import io.tidemark.access.Permission;
import io.tidemark.core.value.NodeName;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.RequestRunner;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.edge.RequiresPermission;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.problem.ApiError;
import io.tidemark.http.problem.ApiErrorException;
import io.tidemark.http.resource.Services;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.peer.MemberChange;
import io.tidemark.node.peer.MemberChange.Action;
import io.tidemark.node.service.ClusterMembership.Changed;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** {@code /v1/cluster/members}: membership changes. Every change is idempotent. */
@Controller(value = "/v1/cluster/members", consumes = MediaType.ALL, produces = MediaType.ALL)
final class MembersResource {

  private static final List<String> OFFERS = List.of(ResponseFactory.JSON);
  private static final String EXPECTED = "configuration_index";
  private static final String ADDRESS = "raft_address";
  private static final String NOT_A_NAME = "is not the name of a node";

  private final Services services;
  private final RequestRunner exchanges;
  private final ResponseFactory responses;

  MembersResource(Services services, RequestRunner exchanges, ResponseFactory responses) {
    this.services = services;
    this.exchanges = exchanges;
    this.responses = responses;
  }

  @Post
  @RequiresPermission(Permission.OPERATE)
  CompletionStage<HttpResponse<byte[]>> add(HttpRequest<?> request) {
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          JsonFields fields = Requests.fields(body);
          Optional<NodeName> name = name(fields, "name");
          Optional<HostPort> address = address(fields);
          if (address.isEmpty()) {
            fields.addError(ADDRESS, "is missing or not HOST:PORT");
          }
          Action action = action(fields);
          Requests.check(fields);
          return change(exchange, action, name.orElseThrow(), address.orElseThrow(), null);
        });
  }

  @Post("/{name}/promote")
  @RequiresPermission(Permission.OPERATE)
  CompletionStage<HttpResponse<byte[]>> promote(HttpRequest<?> request, String name) {
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          Requests.check(Requests.fields(body));
          return change(exchange, Action.PROMOTE, named(name), null, null);
        });
  }

  @Post("/{name}/replace")
  @RequiresPermission(Permission.OPERATE)
  CompletionStage<HttpResponse<byte[]>> replace(HttpRequest<?> request, String name) {
    return exchanges.withBody(
        request,
        (exchange, body) -> {
          JsonFields fields = Requests.fields(body);
          Optional<NodeName> by = name(fields, "by");
          Optional<HostPort> address = address(fields);
          Requests.check(fields);
          return change(
              exchange, Action.REPLACE, named(name), address.orElse(null), by.orElseThrow());
        });
  }

  @Delete("/{name}")
  @RequiresPermission(Permission.OPERATE)
  CompletionStage<HttpResponse<byte[]>> remove(HttpRequest<?> request, String name) {
    return exchanges.blocking(
        request, exchange -> change(exchange, Action.REMOVE, named(name), null, null));
  }

  private HttpResponse<byte[]> change(
      Exchange exchange,
      Action action,
      NodeName name,
      @Nullable HostPort address,
      @Nullable NodeName by)
      throws ApiErrorException {
    responses.negotiate(exchange, OFFERS);
    Changed changed =
        responses.valueOrThrow(
            services
                .open()
                .membership()
                .change(
                    exchange.context(),
                    new MemberChange(action, name, address, by, expected(exchange))));
    return responses.json(
        exchange,
        changed.done() ? HttpStatus.OK : HttpStatus.ACCEPTED,
        json -> {
          json.writeStringField("name", name.value());
          json.writeStringField("state", changed.done() ? "done" : "in_progress");
          if (changed.done()) {
            json.writeNumberField(EXPECTED, changed.membersIndex());
          } else {
            json.writeNullField(EXPECTED);
          }
        });
  }

  /** Parses the configuration index that the change is conditional on. */
  private static long expected(Exchange exchange) throws ApiErrorException {
    Optional<String> text = exchange.parameter(EXPECTED);
    if (text.isEmpty()) {
      return MemberChange.ANY_INDEX;
    }
    try {
      long index = Long.parseLong(text.get());
      if (index >= 0) {
        return index;
      }
    } catch (NumberFormatException e) {
      // Reported below.
    }
    throw ApiError.invalid(EXPECTED, "is not a log index; GET /v1/cluster returns the current one")
        .asException();
  }

  private static NodeName named(String name) throws ApiErrorException {
    if (!NodeName.isValid(name)) {
      throw ApiError.invalid("name", NOT_A_NAME).asException();
    }
    return new NodeName(name);
  }

  private static Optional<NodeName> name(JsonFields fields, String field) {
    Optional<String> text = fields.text(field);
    if (text.isEmpty() || !NodeName.isValid(text.get())) {
      fields.addError(field, text.isEmpty() ? "is missing" : NOT_A_NAME);
      return Optional.empty();
    }
    return text.map(NodeName::new);
  }

  /** Returns the action for the requested role. */
  private static Action action(JsonFields fields) {
    String role = fields.text("role").orElse("voter");
    if (!role.equals("voter") && !role.equals("listener")) {
      fields.addError("role", "must be one of voter, listener");
    }
    return role.equals("listener") ? Action.ADD_LISTENER : Action.ADD;
  }

  private static Optional<HostPort> address(JsonFields fields) {
    Optional<String> text = fields.text(ADDRESS);
    try {
      return text.map(HostPort::parse);
    } catch (IllegalArgumentException e) {
      fields.addError(ADDRESS, String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }
}
