package io.tidemark.http.resource;

import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Put;
import io.micronaut.http.annotation.QueryValue;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.enums.ParameterIn;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.WorkerRange;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.lease.Lease;
import io.tidemark.http.api.lease.LeaseChecks;
import io.tidemark.http.api.lease.LeaseRequest;
import io.tidemark.http.api.lease.ReleasedLease;
import io.tidemark.http.api.lease.WorkerNumber;
import io.tidemark.http.api.lease.WorkerRequest;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.json.RecordBinder;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.node.issue.lease.LeaseService;
import io.tidemark.node.service.request.Problem.Code;
import io.tidemark.node.service.request.ProblemException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** {@code /v1/leases} and {@code /v1/worker-pools}: leases on names and on worker numbers. */
@Controller(consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Leases")
final class LeasesResource {

  private static final String POOLS = "/v1/worker-pools/";
  private static final String OF_POOL = "/leases/";

  private final Services services;

  LeasesResource(Services services) {
    this.services = services;
  }

  /**
   * Get the holder of a lease. With {@code wait}, blocks until the holder of {@code token} has lost
   * the lease.
   *
   * @param wait how long to wait, such as 30s
   * @param token the fencing token to watch
   */
  @Get("/v1/leases/{name}")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.ISSUE)
  @Errors({Code.LEASE_NOT_FOUND, Code.TENANT_NOT_FOUND})
  Lease getLease(
      Exchange exchange,
      @PathVariable String name,
      @QueryValue @Nullable String wait,
      @QueryValue @Nullable String token) {
    NamespaceName lease = Requests.namespace(name);
    Optional<Duration> timeout = Requests.wait(wait, LeaseService.WAIT_MAX);
    Optional<LeaseService.Held> held =
        timeout.isPresent()
            ? leases().watch(exchange.context(), lease, watchedToken(token), timeout.get())
            : leases().holder(exchange.context(), lease);
    if (held.isEmpty()) {
      throw ProblemException.refused(Code.LEASE_NOT_FOUND, "nobody holds lease " + name);
    }
    return Lease.of(held.get());
  }

  /** Acquire or renew a lease. */
  @Put("/v1/leases/{name}")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.ISSUE)
  @Errors(Code.LEASE_HELD)
  Lease acquireLease(Exchange exchange, @PathVariable String name, @Body LeaseRequest body) {
    return Lease.of(
        leases()
            .acquire(
                exchange.context(), Requests.namespace(name), body.holder(), body.timeToLive()));
  }

  /** Release a lease. */
  @Delete("/v1/leases/{name}")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.ISSUE)
  @Parameter(name = "name", in = ParameterIn.PATH)
  @Parameter(
      name = "token",
      in = ParameterIn.QUERY,
      required = true,
      description = "the holder's fencing token",
      schema = @Schema(type = "string"))
  ReleasedLease releaseLease(
      Exchange exchange, @PathVariable String name, @Parameter(hidden = true) @Body byte[] body) {
    // The token is also accepted in the body, which generated clients can't send with DELETE.
    JsonFields fields = Requests.fields(body);
    exchange.parameter("token").ifPresent(text -> fields.addText("token", text));
    if (!fields.has("token")) {
      fields.addError("token", "is required: the holder's fencing token");
    }
    long token = fields.wideInteger("token").orElse(0);
    Requests.check(fields);
    return new ReleasedLease(leases().release(exchange.context(), Requests.namespace(name), token));
  }

  /** Lease a worker number and a timestamp range to an external generator. */
  @Put(POOLS + "{name}" + OF_POOL + "{+holder}")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.ISSUE)
  @RequestBody(content = @Content(schema = @Schema(implementation = WorkerRequest.class)))
  @Parameter(name = "holder", in = ParameterIn.PATH)
  @Errors(Code.WORKERS_EXHAUSTED)
  WorkerNumber leaseWorkerNumber(
      Exchange exchange, @PathVariable String name, @Parameter(hidden = true) @Body byte[] body) {
    // Micronaut decodes a plus in the holder as a space, as in form data.
    String path = exchange.request().getUri().getPath();
    String holder = path.substring(path.indexOf(OF_POOL, POOLS.length() + 1) + OF_POOL.length());
    // Bound here, so that an invalid holder is reported together with the errors of the body.
    JsonFields fields = Requests.fields(body);
    boolean allowsAll = fields.isNull("workers");
    WorkerRequest request = RecordBinder.bind(fields, WorkerRequest.class);
    LeaseChecks.checkHolder(fields, holder);
    Requests.check(fields);
    NamespaceName pool = Requests.namespace(name);
    return WorkerNumber.of(
        leases()
            .claimNumber(
                exchange.context(),
                pool,
                holder,
                request.width(),
                request.timeToLive(),
                allowsAll ? WorkerRange.orAll(null, request.width()) : request.range()));
  }

  private static long watchedToken(@Nullable String token) {
    if (token == null || !token.matches("[0-9]{1,18}")) {
      throw HttpProblems.invalid(
          "token", "is required with wait: the fencing token of the holder to watch");
    }
    return Long.parseLong(token);
  }

  private LeaseService leases() {
    return services.open().leases();
  }
}
