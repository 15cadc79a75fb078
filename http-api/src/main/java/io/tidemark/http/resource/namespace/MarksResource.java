package io.tidemark.http.resource.namespace;

import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.QueryValue;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.namespace.KeySpelling;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Honours;
import io.tidemark.http.annotation.Honours.Guard;
import io.tidemark.http.annotation.Idempotent;
import io.tidemark.http.annotation.Irreversible;
import io.tidemark.http.annotation.MayReplay;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.namespace.ContinueRequest;
import io.tidemark.http.api.namespace.ContinuedLine;
import io.tidemark.http.api.namespace.CounterHome;
import io.tidemark.http.api.namespace.CounterStatus;
import io.tidemark.http.api.namespace.DeletedCounter;
import io.tidemark.http.api.namespace.HoldPage;
import io.tidemark.http.api.namespace.LineEnd;
import io.tidemark.http.api.namespace.RaiseRequest;
import io.tidemark.http.api.namespace.RaisedMark;
import io.tidemark.http.api.namespace.ResumeRequest;
import io.tidemark.http.api.namespace.Resumed;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.IdempotencyKey;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.http.resource.Services;
import io.tidemark.node.namespace.Consistency;
import io.tidemark.node.namespace.mark.HoldService;
import io.tidemark.node.namespace.mark.MarkService;
import io.tidemark.node.namespace.mark.MarkService.Raised;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.request.Problem.Code;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads and moves the high-water marks of a sequence. */
@Controller(value = "/v1/namespaces", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Namespaces")
final class MarksResource {

  private final Services services;

  MarksResource(Services services) {
    this.services = services;
  }

  /**
   * Get a namespace's counter. Issuer nodes call this for their Redis port.
   *
   * @param series read the counter that this series uses in the current period. Needs the
   *     permission {@code read}
   */
  @Get("/{name}/counter")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(value = Permission.READ, or = Permission.ISSUE)
  @Errors({Code.NAMESPACE_NOT_FOUND, Code.SERIES_INVALID})
  CounterStatus getCounter(
      Exchange exchange,
      @PathVariable String name,
      @QueryValue @Nullable String series,
      @QueryValue(defaultValue = "linearizable") Consistency consistency) {
    NamespaceName namespace = Requests.namespace(name);
    if (series == null || series.isEmpty()) {
      return CounterStatus.read(services.open(), exchange.context(), namespace, consistency);
    }
    // A key that may only issue must not learn what a template hides.
    services.require(exchange, Permission.READ, namespace);
    return CounterStatus.readSeries(
        services.open(), exchange.context(), namespace, series, consistency);
  }

  /**
   * Get the namespace of a Redis key. Issuer nodes call this for their Redis port.
   *
   * @param spelling the key, which has the name in lower case and with dots for colons; the name
   *     itself if omitted
   */
  @Get("/{name}/counter/home")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(value = Permission.READ, or = Permission.ISSUE)
  @Errors(Code.PRECONDITION_FAILED)
  CounterHome getCounterHome(
      Exchange exchange,
      @PathVariable String name,
      @QueryValue @Nullable String spelling,
      @QueryValue(defaultValue = "linearizable") Consistency consistency) {
    NamespaceName namespace = Requests.namespace(name);
    String key = Objects.requireNonNullElse(spelling, name);
    if (!KeySpelling.fold(key).equals(name)) {
      throw HttpProblems.invalid("spelling", "must differ from the name only in case and colons");
    }
    return CounterHome.read(
        services.open(), exchange.context(), namespace, new KeySpelling(key), consistency);
  }

  /** Get what remains of a deleted counter. Issuer nodes call this for their Redis port. */
  @Get("/{name}/counter/deleted")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(value = Permission.READ, or = Permission.ISSUE)
  @Errors(Code.NAMESPACE_NOT_FOUND)
  DeletedCounter getDeletedCounter(Exchange exchange, @PathVariable String name) {
    return DeletedCounter.read(services.open(), exchange.context(), Requests.namespace(name));
  }

  /** Raise a sequence's high-water mark. */
  @Post("/{name}/raise")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.MANAGE)
  @Honours(Guard.IDEMPOTENCY_KEY)
  @MayReplay
  @Errors({
    Code.NAMESPACE_NOT_FOUND,
    Code.MARK_NOT_RAISED,
    Code.TRANSACTIONS_OPEN,
    Code.WRONG_KIND,
    Code.SERIES_INVALID,
    Code.LIMIT_REACHED,
    Code.DISK_FULL,
    Code.IDEMPOTENCY_KEY_REUSED,
    Code.BOOKS_CLOSED
  })
  @Irreversible("the counter never moves back, and the format of the IDs is frozen")
  HttpResponse<RaisedMark> raiseMark(
      Exchange exchange, @PathVariable String name, @Body RaiseRequest body) {
    NamespaceName namespace = Requests.namespace(name);
    MarkService.Raise raise =
        new MarkService.Raise(
            Optional.ofNullable(body.period()),
            orEmpty(body.series()),
            body.to(),
            orEmpty(body.reason()));
    Idempotency.ByKey key = IdempotencyKey.of(exchange.getHeaders().getAll(IdempotencyKey.NAME));
    boolean dryRun = Boolean.TRUE.equals(body.dryRun());
    Raised raised =
        dryRun
            ? marks().previewRaise(exchange.context(), namespace, raise)
            : marks().raise(exchange.context(), namespace, raise, key == null ? null : key.key());
    MutableHttpResponse<RaisedMark> response =
        HttpResponse.ok(
            new RaisedMark(
                name,
                body.period(),
                body.series(),
                raised.from(),
                raised.to(),
                raised.nextId(),
                dryRun,
                raised.warnings()));
    return raised.replayed()
        ? response.header(IdempotencyKey.REPLAYED.toString(), "true")
        : response;
  }

  /** Continue after the last ID of another system. Affects only that ID's period and series. */
  @Post("/{name}/continue")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.MANAGE)
  @Errors({
    Code.NAMESPACE_NOT_FOUND,
    Code.MARK_NOT_RAISED,
    Code.TRANSACTIONS_OPEN,
    Code.WRONG_KIND,
    Code.RULE_INVALID,
    Code.SERIES_INVALID,
    Code.BOOKS_CLOSED
  })
  @Irreversible("the counter never moves back, and the format of the IDs is frozen")
  ContinuedLine continueAfter(
      Exchange exchange, @PathVariable String name, @Body ContinueRequest body) {
    NamespaceName namespace = Requests.namespace(name);
    boolean dryRun = Boolean.TRUE.equals(body.dryRun());
    MarkService.Moved moved =
        dryRun
            ? marks().previewContinue(exchange.context(), namespace, body.after())
            : marks()
                .continueAfter(exchange.context(), namespace, body.after(), orEmpty(body.reason()));
    return ContinuedLine.of(name, moved, dryRun);
  }

  /**
   * Get a namespace's hold. Lists the last ID of each line, which resuming will assume.
   *
   * @param limit the maximum number of items to return
   * @param pageToken {@code next_page_token} of the previous page; omit for the first page
   */
  @Get("/{name}/hold")
  @Cost(Cost.Size.LARGE)
  @RequiresPermission(Permission.MANAGE)
  @Errors({Code.NAMESPACE_NOT_FOUND, Code.PAGE_TOKEN_INVALID})
  HoldPage getHold(
      Exchange exchange,
      @PathVariable String name,
      @QueryValue(defaultValue = "100") @Min(1) @Max(HoldService.PAGE_MAX) int limit,
      @QueryValue("page_token") @Nullable String pageToken) {
    NamespaceName namespace = Requests.namespace(name);
    HoldService.Hold hold =
        services
            .open()
            .holds()
            .hold(exchange.context(), namespace, limit, Optional.ofNullable(pageToken));
    return new HoldPage(
        name,
        hold.held(),
        hold.refsHeld(),
        LineEnd.of(hold.lines()),
        hold.nextPageToken().orElse(null));
  }

  /** Resume a namespace that a restore put on hold. */
  @Post("/{name}/resume")
  @Idempotent
  @Cost(Cost.Size.LARGE)
  @RequiresPermission(Permission.MANAGE)
  @Errors({
    Code.NAMESPACE_NOT_FOUND,
    Code.MARK_NOT_RAISED,
    Code.TRANSACTIONS_OPEN,
    Code.WRONG_KIND,
    Code.RULE_INVALID,
    Code.NAMESPACE_HELD,
    Code.LIMIT_REACHED
  })
  @Irreversible("the hold can't be put back, and the counters never move back")
  Resumed resumeNamespace(Exchange exchange, @PathVariable String name, @Body ResumeRequest body) {
    NamespaceName namespace = Requests.namespace(name);
    List<String> after = Objects.requireNonNullElse(body.after(), List.of());
    boolean dryRun = Boolean.TRUE.equals(body.dryRun());
    boolean nothingElse = Boolean.TRUE.equals(body.nothingElseIssued());
    List<MarkService.LineEnd> lines =
        services.open().holds().resume(exchange.context(), namespace, after, nothingElse, dryRun);
    return new Resumed(name, dryRun, LineEnd.of(lines));
  }

  private MarkService marks() {
    return services.open().marks();
  }

  private static String orEmpty(@Nullable String text) {
    return Objects.requireNonNullElse(text, "");
  }
}
