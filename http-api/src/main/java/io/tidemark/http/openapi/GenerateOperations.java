package io.tidemark.http.openapi;

import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Post;
import io.swagger.v3.oas.annotations.headers.Header;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Honours;
import io.tidemark.http.annotation.Honours.Guard;
import io.tidemark.http.annotation.MayReplay;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.id.GenerateRequest;
import io.tidemark.http.api.id.GeneratedIds;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.node.service.request.Problem.Code;

/**
 * Declares the routes that {@code io.tidemark.http.generate} serves ahead of the router. Nothing
 * implements this interface, so it appears only in the OpenAPI document.
 */
@Controller(consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "IDs")
interface GenerateOperations {

  /**
   * Issue IDs. Each field can also be sent as a query parameter. Retrying is safe: IDs in a lost
   * response are skipped and never issued again.
   */
  @Post("/generate")
  @Cost(Cost.Size.QUEUED)
  @RequiresPermission(Permission.ISSUE)
  @Honours(Guard.IDEMPOTENCY_KEY)
  @ApiResponse(
      responseCode = "200",
      content = {
        @Content(
            mediaType = ResponseFactory.JSON,
            schema = @Schema(implementation = GeneratedIds.class)),
        @Content(mediaType = ResponseFactory.PLAIN, schema = @Schema(type = "string"))
      },
      headers = {
        @Header(
            name = "Document-State",
            description = "cancelled, if the document of the ref was cancelled",
            schema = @Schema(type = "string")),
        @Header(
            name = "Idempotency-Expires",
            description = "When the idempotency record expires",
            schema = @Schema(type = "string", format = "date-time"))
      })
  @MayReplay
  @Errors({
    Code.IDEMPOTENCY_KEY_REQUIRED,
    Code.NAMESPACE_NOT_FOUND,
    Code.DOCUMENT_NOT_FOUND,
    Code.NAMESPACE_HELD,
    Code.BOOKS_CLOSED,
    Code.PERIOD_NOT_OPEN,
    Code.DATE_OUT_OF_ORDER,
    Code.REF_CONFLICT,
    Code.SERIES_INVALID,
    Code.WRONG_KIND,
    Code.IDEMPOTENCY_KEY_REUSED,
    Code.NOT_REPEATABLE,
    Code.RANGE_EXHAUSTED,
    Code.CLOCK_OUT_OF_BOUNDS,
    Code.TIME_HELD,
    Code.WORKERS_EXHAUSTED,
    Code.SEQUENCE_EXHAUSTED,
    Code.LAYOUT_EXHAUSTED,
    Code.DISK_FULL
  })
  HttpResponse<?> generateIds(@Body GenerateRequest body);

  /**
   * Issue IDs (alias of {@code /generate}). Each field can also be sent as a query parameter.
   * Retrying is safe: IDs in a lost response are skipped and never issued again.
   */
  @Post("/v1/generate")
  @Cost(Cost.Size.QUEUED)
  @RequiresPermission(Permission.ISSUE)
  @Honours(Guard.IDEMPOTENCY_KEY)
  @ApiResponse(
      responseCode = "200",
      content = {
        @Content(
            mediaType = ResponseFactory.JSON,
            schema = @Schema(implementation = GeneratedIds.class)),
        @Content(mediaType = ResponseFactory.PLAIN, schema = @Schema(type = "string"))
      },
      headers = {
        @Header(
            name = "Document-State",
            description = "cancelled, if the document of the ref was cancelled",
            schema = @Schema(type = "string")),
        @Header(
            name = "Idempotency-Expires",
            description = "When the idempotency record expires",
            schema = @Schema(type = "string", format = "date-time"))
      })
  @MayReplay
  @Errors({
    Code.IDEMPOTENCY_KEY_REQUIRED,
    Code.NAMESPACE_NOT_FOUND,
    Code.DOCUMENT_NOT_FOUND,
    Code.NAMESPACE_HELD,
    Code.BOOKS_CLOSED,
    Code.PERIOD_NOT_OPEN,
    Code.DATE_OUT_OF_ORDER,
    Code.REF_CONFLICT,
    Code.SERIES_INVALID,
    Code.WRONG_KIND,
    Code.IDEMPOTENCY_KEY_REUSED,
    Code.NOT_REPEATABLE,
    Code.RANGE_EXHAUSTED,
    Code.CLOCK_OUT_OF_BOUNDS,
    Code.TIME_HELD,
    Code.WORKERS_EXHAUSTED,
    Code.SEQUENCE_EXHAUSTED,
    Code.LAYOUT_EXHAUSTED,
    Code.DISK_FULL
  })
  HttpResponse<?> generateIdsV1(@Body GenerateRequest body);
}
