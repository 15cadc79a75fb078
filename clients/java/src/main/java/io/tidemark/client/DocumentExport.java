package io.tidemark.client;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Writes documents as CSV, one page at a time. Each page is a request of its own, so an export of
 * any length needs little memory and survives the loss of a node.
 */
final class DocumentExport {
  private static final List<String> COLUMNS =
      List.of(
          "id",
          "ref",
          "transaction",
          "series",
          "period",
          "date",
          "state",
          "issued_at",
          "by",
          "reason",
          "corrects",
          "corrects_namespace",
          "corrected_by");

  private final Function<String, CompletableFuture<DocumentPage>> pages;
  private final CsvFormat format;
  private final OutputStream out;
  private final CompletableFuture<Long> result = new CompletableFuture<>();

  private DocumentExport(
      Function<String, CompletableFuture<DocumentPage>> pages, CsvFormat format, OutputStream out) {
    this.pages = pages;
    this.format = format;
    this.out = out;
  }

  /**
   * Starts an export, whose result is the number of documents. Cancelling it stops the export.
   *
   * @param pages fetches the page for a token, which is empty for the first
   */
  static CompletableFuture<Long> start(
      Function<String, CompletableFuture<DocumentPage>> pages, CsvFormat format, OutputStream out) {
    DocumentExport export = new DocumentExport(pages, format, out);
    export.fetch("", 0);
    return export.result;
  }

  private void fetch(String token, long written) {
    var _ =
        pages
            .apply(token)
            .thenAccept(page -> write(page, token.isEmpty(), written))
            .exceptionally(failure -> {
              result.completeExceptionally(
                  failure instanceof CompletionException ? failure.getCause() : failure);
              return null;
            });
  }

  private void write(DocumentPage page, boolean first, long written) {
    if (result.isDone()) {
      return;
    }
    StringBuilder text = new StringBuilder(first ? format.header(COLUMNS) : "");
    page.documents().forEach(document -> text.append(format.line(cells(document))));
    try {
      out.write(text.toString().getBytes(StandardCharsets.UTF_8));
      out.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    long total = written + page.documents().size();
    page.nextPageToken().ifPresentOrElse(next -> fetch(next, total), () -> result.complete(total));
  }

  private static List<String> cells(Document document) {
    return List.of(
        document.id(),
        document.ref().orElse(""),
        document.transaction().orElse(""),
        document.series().orElse(""),
        document.period().orElse(""),
        document.date().orElse(""),
        document.state().word(),
        document.issuedAt().map(Instant::toString).orElse(""),
        document.by().orElse(""),
        document.reason().orElse(""),
        document.corrects().orElse(""),
        document.correctsNamespace().orElse(""),
        corrections(document));
  }

  private static String corrections(Document document) {
    List<String> ids = document.correctedBy();
    return IntStream.range(0, ids.size())
        .mapToObj(i -> ids.get(i) + (document.isCorrectionCancelled(i) ? " (cancelled)" : ""))
        .collect(Collectors.joining(", "));
  }
}
