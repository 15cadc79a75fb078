package io.tidemark.http.resource.register;

import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Delete;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.QueryValue;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.enums.ParameterIn;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.series.SeriesCommand;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Idempotent;
import io.tidemark.http.annotation.Irreversible;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.Deleted;
import io.tidemark.http.api.register.DeletedSeries;
import io.tidemark.http.api.register.SeedRequest;
import io.tidemark.http.api.register.SeededSeries;
import io.tidemark.http.api.register.SeriesList;
import io.tidemark.http.api.register.SeriesValues;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.resource.Services;
import io.tidemark.node.register.line.SeriesService;
import io.tidemark.node.service.request.Problem.Code;
import java.util.List;

/** Reads, seeds and deletes unprinted series. */
@Controller(value = "/v1/namespaces", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Namespaces")
final class SeriesResource {

  private static final String NAMESPACES = "/v1/namespaces/";
  private static final String SERIES = "/series/";

  private final Services services;

  SeriesResource(Services services) {
    this.services = services;
  }

  /** Read the last numbers of unprinted series. One linearizable read covers them all. */
  @Post("/{name}/series/read")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(value = Permission.READ, or = Permission.ISSUE)
  @Errors({Code.NAMESPACE_NOT_FOUND, Code.SERIES_INVALID})
  SeriesValues readSeries(Exchange exchange, @PathVariable String name, @Body SeriesList body) {
    return SeriesValues.of(
        body.series(), series().last(exchange.context(), Requests.namespace(name), body.series()));
  }

  /**
   * Let unprinted series continue after given numbers, all or none. Raising one that exists needs
   * the permission {@code manage}.
   *
   * @param dryRun whether to only check the request
   */
  @Post("/{name}/series/seed")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(value = Permission.CREATE, or = Permission.MANAGE)
  @Errors({
    Code.NAMESPACE_NOT_FOUND,
    Code.SERIES_INVALID,
    Code.MARK_NOT_RAISED,
    Code.RULE_INVALID,
    Code.LIMIT_REACHED,
    Code.DISK_FULL
  })
  @Irreversible("the series never move back, and the format of the IDs is frozen")
  SeededSeries seedSeries(
      Exchange exchange,
      @PathVariable String name,
      @QueryValue(value = "dry_run", defaultValue = "false") boolean dryRun,
      @Body SeedRequest body) {
    NamespaceName namespace = Requests.namespace(name);
    List<SeriesCommand.Last> lasts =
        body.series().stream()
            .map(each -> new SeriesCommand.Last(each.name(), each.last()))
            .toList();
    boolean ifAbsent = Boolean.TRUE.equals(body.ifAbsent());
    Runnable requireRaising = () -> services.require(exchange, Permission.MANAGE, namespace);
    return new SeededSeries(
        services.change(
            exchange,
            dryRun,
            context -> series().seed(context, namespace, lasts, ifAbsent, requireRaising)));
  }

  /** Delete unprinted series. Their names are erased, and a name that is used again continues. */
  @Post("/{name}/series/delete")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.MANAGE)
  @Errors({Code.NAMESPACE_NOT_FOUND, Code.SERIES_INVALID})
  DeletedSeries deleteManySeries(
      Exchange exchange, @PathVariable String name, @Body SeriesList body) {
    return new DeletedSeries(
        series().delete(exchange.context(), Requests.namespace(name), body.series()));
  }

  /** Delete an unprinted series. Its name is erased, and if that is used again, it continues. */
  @Delete("/{name}/series/{+series}")
  @Parameter(name = "series", in = ParameterIn.PATH, description = "the name, percent-encoded")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.MANAGE)
  @Errors({Code.NAMESPACE_NOT_FOUND, Code.SERIES_INVALID})
  Deleted deleteSeries(Exchange exchange, @PathVariable String name) {
    // Micronaut would decode a plus as a space, as in form data.
    String path = exchange.getUri().getPath();
    String series = path.substring(path.indexOf(SERIES, NAMESPACES.length()) + SERIES.length());
    int deleted = series().delete(exchange.context(), Requests.namespace(name), List.of(series));
    return new Deleted(series, deleted > 0, null, null, null);
  }

  private SeriesService series() {
    return services.open().series();
  }
}
