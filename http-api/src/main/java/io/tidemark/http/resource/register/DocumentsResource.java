package io.tidemark.http.resource.register;

import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.QueryValue;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Idempotent;
import io.tidemark.http.annotation.Irreversible;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.register.CancelRequest;
import io.tidemark.http.api.register.DocumentPage;
import io.tidemark.http.api.register.ListedDocument;
import io.tidemark.http.csv.CsvFormat;
import io.tidemark.http.csv.CsvTable;
import io.tidemark.http.edge.Ending;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.json.ApiNames;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.http.resource.Services;
import io.tidemark.node.register.document.DocumentService;
import io.tidemark.node.service.request.Problem.Code;
import io.tidemark.node.service.request.RequestContext;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code /v1/namespaces/{name}/documents}: the register of a namespace. */
@Controller(value = "/v1/namespaces", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "IDs")
final class DocumentsResource {

  private final Services services;
  private final ResponseFactory responses;

  DocumentsResource(Services services, ResponseFactory responses) {
    this.services = services;
    this.responses = responses;
  }

  /**
   * List documents in the order of issue. CSV is streamed, and contains all pages.
   *
   * @param id only the document with this ID; excludes the other filters
   * @param period only documents of this period, such as {@code 2026-12}
   * @param series only documents of this series
   * @param state only documents in this state
   * @param from the first document date, such as {@code 2026-12-01}
   * @param to the last document date, inclusive
   * @param order {@code oldest} first (the default) or {@code newest} first
   * @param excel {@code true} for CSV that spreadsheets show unchanged
   * @param separator of CSV: comma (the default), semicolon, tab or pipe
   * @param names {@code true} for CSV that has each key's name before its id
   * @param limit the maximum number of items to return
   * @param pageToken {@code next_page_token} of the previous page; omit for the first page
   */
  @Get("/{name}/documents")
  @Cost(Cost.Size.LARGE)
  @RequiresPermission(Permission.READ)
  @ApiResponse(
      responseCode = "200",
      content = {
        @Content(
            mediaType = ResponseFactory.JSON,
            schema = @Schema(implementation = DocumentPage.class)),
        @Content(mediaType = CsvRequests.CSV, schema = @Schema(type = "string"))
      })
  @Errors({Code.NAMESPACE_NOT_FOUND, Code.WRONG_KIND, Code.SERIES_INVALID, Code.PAGE_TOKEN_INVALID})
  HttpResponse<?> listDocuments(
      Exchange exchange,
      @PathVariable String name,
      @QueryValue @Nullable String id,
      @QueryValue @Nullable String period,
      @QueryValue @Nullable String series,
      @QueryValue
          @Nullable
          @Schema(
              type = "string",
              allowableValues = {"issued", "cancelled"})
          String state,
      @QueryValue @Nullable String from,
      @QueryValue @Nullable String to,
      @QueryValue
          @Nullable
          @Schema(
              type = "string",
              allowableValues = {"oldest", "newest"})
          String order,
      @QueryValue @Nullable String excel,
      @QueryValue @Nullable String separator,
      @QueryValue("include_names") @Nullable String names,
      @QueryValue(defaultValue = "100") @Min(1) @Max(DocumentService.PAGE_MAX) int limit,
      @QueryValue("page_token") @Nullable String pageToken) {
    String mediaType =
        responses.negotiate(exchange, List.of(ResponseFactory.JSON, CsvRequests.CSV));
    NamespaceName namespace = Requests.namespace(name);
    DocumentService.Filter filter =
        new DocumentService.Filter(
            Filters.given(period),
            Filters.given(series),
            state(state),
            Requests.day("from", from),
            Requests.day("to", to),
            isNewestFirst(order));
    Filters.requireOrdered(filter.from(), filter.to());
    String only = Filters.given(id);
    if (only != null
        && Stream.of(period, series, state, from, to, pageToken)
            .anyMatch(each -> Filters.given(each) != null)) {
      throw HttpProblems.invalid("id", "can't be combined with other filters or a page token");
    }
    DocumentService documents = services.open().documents();
    BiFunction<Integer, Optional<String>, DocumentService.Page> list =
        (size, token) ->
            only == null
                ? documents.list(exchange.context(), namespace, filter, size, token)
                : documents.listById(exchange.context(), namespace, only);
    if (mediaType.equals(ResponseFactory.JSON)) {
      CsvRequests.rejectFormat(exchange);
      Optional<String> token = Optional.ofNullable(Filters.given(pageToken));
      DocumentService.Page page = list.apply(limit, token);
      return responses.json(exchange, HttpResponse.ok(DocumentPage.of(page)));
    }
    CsvFormat format = CsvRequests.format(exchange, "documents", excel, separator);
    CsvTable<ListedDocument> table =
        CsvTable.documents(format, CsvRequests.who(services, exchange, names));
    Function<Optional<String>, DocumentService.Page> pages =
        token -> list.apply(DocumentService.PAGE_MAX, token);
    // The first page is read now, while an error can still be returned as one.
    DocumentService.Page first = pages.apply(Optional.empty());
    // Each page queues like a new request, so that long exports can't starve their tenant's lists.
    RequestContext context = exchange.context();
    Function<Optional<String>, DocumentService.Page> later =
        token -> context.running().inTurn(context.tenant(), () -> pages.apply(token));
    return responses.stream(
        exchange,
        CsvRequests.CONTENT_TYPE,
        new DocumentExport(table, first, later, System::nanoTime));
  }

  /**
   * Cancel a document by its ID, which is never issued again. Repeating the request changes
   * nothing.
   *
   * @param dryRun whether to only check the request, and return the document as it is now. This
   *     also needs the permission {@code read}
   */
  @Post("/{name}/documents/cancel")
  @Idempotent
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.ISSUE)
  @Errors({
    Code.NAMESPACE_NOT_FOUND,
    Code.DOCUMENT_NOT_FOUND,
    Code.ID_INVALID,
    Code.PART_OF_TRANSACTION,
    Code.BOOKS_CLOSED
  })
  @Irreversible("a cancelled document stays cancelled; a replacement needs a new ref")
  ListedDocument cancelDocumentById(
      Exchange exchange,
      @PathVariable String name,
      @QueryValue(value = "dry_run", defaultValue = "false") boolean dryRun,
      @Body CancelRequest body) {
    if (dryRun) {
      // IDs can be guessed, and a dry run leaves no event.
      services.require(exchange, Permission.READ, Requests.namespace(name));
    }
    String reason = Objects.requireNonNullElse(body.reason(), "");
    DocumentService documents = services.open().documents();
    ListedDocument document =
        services.change(
            exchange,
            dryRun,
            context ->
                ListedDocument.of(
                    documents.cancelById(context, Requests.namespace(name), body.id(), reason)));
    if (document
        .state()
        .equals(ApiNames.of(DocumentService.State.CANCELLED))) { // Not in a dry run.
      new Ending(
              document.state(), document.reason(), document.cancelledAt(), document.cancelledBy())
          .warnIfEarlier(exchange, reason);
    }
    return document;
  }

  private static boolean isNewestFirst(@Nullable String order) {
    return switch (Objects.requireNonNullElse(order, "")) {
      case "", "oldest" -> false;
      case "newest" -> true;
      default -> throw HttpProblems.invalid("order", "must be oldest or newest");
    };
  }

  private static DocumentService.@Nullable State state(@Nullable String text) {
    return switch (text) {
      case null -> null;
      case "" -> null;
      case "issued" -> DocumentService.State.ISSUED;
      case "cancelled" -> DocumentService.State.CANCELLED;
      default -> throw HttpProblems.invalid("state", "must be issued or cancelled");
    };
  }
}
