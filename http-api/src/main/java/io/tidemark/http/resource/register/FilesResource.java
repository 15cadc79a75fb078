package io.tidemark.http.resource.register;

import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.QueryValue;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.Errors;
import io.tidemark.http.annotation.Idempotent;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.file.FileImportReport;
import io.tidemark.http.api.file.ReconciliationReport;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.edge.Uploads;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.http.problem.ServerLimits;
import io.tidemark.http.resource.Services;
import io.tidemark.importer.FileImport;
import io.tidemark.importer.document.FileOptions;
import io.tidemark.importer.reconcile.ComparedRange;
import io.tidemark.importer.reconcile.Reconciliation;
import io.tidemark.importer.table.FileContent;
import io.tidemark.importer.table.FileLimits;
import io.tidemark.node.log.TenantCheck;
import io.tidemark.node.service.request.Problem.Code;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.Requester.Work;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Imports and reconciles uploaded files. */
@Controller(value = "/v1/namespaces", consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Files")
final class FilesResource {

  private static final int ROWS_MAX = 100_000;

  /** A row needs about a quarter of this, so a node with a small heap takes fewer. */
  private static final int HEAP_BYTES_PER_ROW = 2_048;

  private static final int UNPACKED_BYTES_MAX = 128 << 20;
  private static final int SHARED_BYTES_MAX = 32 << 20;

  /** The query parameters that {@link FileOptions} parses. The methods declare them for OpenAPI. */
  private static final List<String> OPTIONS =
      List.of(
          "column",
          "where",
          "state",
          "cancelled_if",
          "sheet",
          "date_format",
          "year",
          "encoding",
          "allow_missing_refs",
          "allow_unusual_dates",
          "allow_mostly_cancelled",
          "allow_jump",
          "update",
          "overwrite");

  private final Services services;
  private final Uploads uploads;

  FilesResource(Services services, Uploads uploads) {
    this.services = services;
    this.uploads = uploads;
  }

  /**
   * Import a CSV file, a text list or an XLSX workbook. The file can have up to 10 MiB and 100,000
   * rows. If the report has problems, nothing was written. Safe to repeat.
   *
   * @param column a column's heading, such as {@code id=Invoice no}; an empty one ignores the
   *     column
   * @param where keeps only matching rows, such as {@code Type=Invoice} or {@code Number!=CN*}
   * @param state the meaning of a status word, such as {@code Draft=skip}
   * @param cancelledIf a column in which a yes or a date means cancelled
   * @param sheet the worksheet to read
   * @param dateFormat how to read a date such as 01/02/2026: dmy, mdy or ymd
   * @param year the year of dates that have none
   * @param encoding the file's encoding, unless it is UTF-8, UTF-16 or Windows-1252
   * @param allowUnusualDates whether to accept dates that are in the future, implausibly old, or in
   *     another order than those of another column
   * @param allowMostlyCancelled whether to accept a file in which most documents are cancelled
   * @param allowMissingRefs whether to accept rows that have neither a ref nor a transaction
   * @param allowJump whether to accept a row that skips over 1,000 numbers
   * @param update whether to also cancel and complete recorded documents
   * @param overwrite whether to update, and also to replace recorded dates and reasons, and to
   *     reverse the cancellation with which a document was imported
   * @param dryRun whether to only check the file
   */
  @Post("/{name}/documents/import-file")
  @Idempotent
  @Cost(Cost.Size.QUEUED)
  @RequiresPermission(Permission.MANAGE)
  @RequestBody(
      description = "The file.",
      required = true,
      content =
          @Content(
              mediaType = MediaType.APPLICATION_OCTET_STREAM,
              schema = @Schema(type = "string", format = "binary")))
  @Errors({
    Code.NAMESPACE_NOT_FOUND,
    Code.WRONG_KIND,
    Code.BODY_TOO_LARGE,
    Code.IMPORT_CONFLICT,
    Code.LIMIT_REACHED,
    Code.STATE_FULL,
    Code.DISK_FULL
  })
  FileImportReport importFile(
      Exchange exchange,
      @PathVariable String name,
      @QueryValue @Nullable List<String> column,
      @QueryValue @Nullable List<String> where,
      @QueryValue @Nullable List<String> state,
      @QueryValue("cancelled_if") @Nullable List<String> cancelledIf,
      @QueryValue @Nullable String sheet,
      @QueryValue("date_format") @Nullable String dateFormat,
      @QueryValue @Nullable String year,
      @QueryValue @Nullable String encoding,
      @QueryValue(value = "allow_unusual_dates", defaultValue = "false") boolean allowUnusualDates,
      @QueryValue(value = "allow_mostly_cancelled", defaultValue = "false")
          boolean allowMostlyCancelled,
      @QueryValue(value = "allow_missing_refs", defaultValue = "false") boolean allowMissingRefs,
      @QueryValue(value = "allow_jump", defaultValue = "false") boolean allowJump,
      @QueryValue(defaultValue = "false") boolean update,
      @QueryValue(defaultValue = "false") boolean overwrite,
      @QueryValue(value = "dry_run", defaultValue = "false") boolean dryRun) {
    NamespaceName namespace = Requests.namespace(name);
    FileOptions options = options(exchange);
    TenantCheck tenant = services.open().tenants().check(exchange.context().tenant());
    return uploads.process(
        exchange,
        dryRun ? Work.READ : Work.CHANGE,
        (file, deadline) -> {
          LocalRegister register =
              new LocalRegister(
                  services, exchange.context(), namespace, whileServed(tenant, deadline));
          try {
            return new FileImport(
                    register,
                    new FileContent.InMemory(file),
                    limits(deadline),
                    FileImport.Listener.NONE)
                .run(options, dryRun);
          } catch (FileImport.LateConflictException e) {
            throw register.failure(
                ProblemException.refused(Code.IMPORT_CONFLICT, String.valueOf(e.getMessage())));
          }
        });
  }

  /**
   * Compare the register with a CSV file, a text list or an XLSX workbook. The file can have up to
   * 10 MiB and 100,000 rows. Changes nothing.
   *
   * @param column a column's heading, such as {@code id=Invoice no}; an empty one ignores the
   *     column
   * @param where keeps only matching rows, such as {@code Type=Invoice} or {@code Number!=CN*}
   * @param state the meaning of a status word, such as {@code Draft=skip}
   * @param cancelledIf a column in which a yes or a date means cancelled
   * @param sheet the worksheet to read
   * @param dateFormat how to read a date such as 01/02/2026: dmy, mdy or ymd
   * @param year the year of dates that have none
   * @param encoding the file's encoding, unless it is UTF-8, UTF-16 or Windows-1252
   * @param allowUnusualDates whether to accept dates that are in the future, implausibly old, or in
   *     another order than those of another column
   * @param allowMostlyCancelled whether to accept a file in which most documents are cancelled
   * @param allowMissingRefs has no effect, so that an import's options can be reused
   * @param period only documents of this period, such as {@code 2026-12}
   * @param series only documents of this series
   * @param from the first document date, such as {@code 2026-12-01}
   * @param to the last document date, inclusive
   */
  @Post("/{name}/documents/reconcile")
  @Idempotent
  @Cost(Cost.Size.QUEUED)
  @RequiresPermission(Permission.READ)
  @RequestBody(
      description = "The file.",
      required = true,
      content =
          @Content(
              mediaType = MediaType.APPLICATION_OCTET_STREAM,
              schema = @Schema(type = "string", format = "binary")))
  @Errors({Code.NAMESPACE_NOT_FOUND, Code.WRONG_KIND, Code.SERIES_INVALID, Code.BODY_TOO_LARGE})
  ReconciliationReport reconcileDocuments(
      Exchange exchange,
      @PathVariable String name,
      @QueryValue @Nullable List<String> column,
      @QueryValue @Nullable List<String> where,
      @QueryValue @Nullable List<String> state,
      @QueryValue("cancelled_if") @Nullable List<String> cancelledIf,
      @QueryValue @Nullable String sheet,
      @QueryValue("date_format") @Nullable String dateFormat,
      @QueryValue @Nullable String year,
      @QueryValue @Nullable String encoding,
      @QueryValue(value = "allow_unusual_dates", defaultValue = "false") boolean allowUnusualDates,
      @QueryValue(value = "allow_mostly_cancelled", defaultValue = "false")
          boolean allowMostlyCancelled,
      @QueryValue(value = "allow_missing_refs", defaultValue = "false") boolean allowMissingRefs,
      @QueryValue @Nullable String period,
      @QueryValue @Nullable String series,
      @QueryValue @Nullable String from,
      @QueryValue @Nullable String to) {
    NamespaceName namespace = Requests.namespace(name);
    FileOptions options = options(exchange);
    ComparedRange range;
    try {
      range =
          new ComparedRange(
              Filters.given(period),
              Filters.given(series),
              Requests.day("from", from),
              Requests.day("to", to));
    } catch (IllegalArgumentException e) {
      throw HttpProblems.invalid("to", String.valueOf(e.getMessage()));
    }
    TenantCheck tenant = services.open().tenants().check(exchange.context().tenant());
    return uploads.process(
        exchange,
        Work.READ,
        (file, deadline) -> {
          LocalRegister register =
              new LocalRegister(
                  services, exchange.context(), namespace, whileServed(tenant, deadline));
          try (Reconciliation reconciliation =
              new Reconciliation(
                  register,
                  new FileContent.InMemory(file),
                  limits(deadline),
                  Reconciliation.Capacity.IN_MEMORY)) {
            return reconciliation.run(options, range);
          }
        });
  }

  /** The caller was authenticated before its file arrived, which can take a minute. */
  private static Runnable whileServed(TenantCheck tenant, Runnable deadline) {
    return () -> {
      deadline.run();
      tenant.requireNotDeleted();
    };
  }

  private static FileOptions options(Exchange exchange) {
    FileOptions options = FileOptions.NONE;
    for (String name : OPTIONS) {
      try {
        options = options.with(name, exchange.getParameters().getAll(name));
      } catch (IllegalArgumentException e) {
        throw HttpProblems.invalid(name, String.valueOf(e.getMessage()));
      }
    }
    return options;
  }

  private static FileLimits limits(Runnable deadline) {
    long heapBytes = Runtime.getRuntime().maxMemory();
    return new FileLimits(
        (int) Math.min(ROWS_MAX, heapBytes / HEAP_BYTES_PER_ROW),
        ServerLimits.UPLOAD_BYTES_MAX,
        UNPACKED_BYTES_MAX,
        Math.min(SHARED_BYTES_MAX, heapBytes / 8),
        "use the tidemark command, which reads larger files",
        deadline);
  }
}
