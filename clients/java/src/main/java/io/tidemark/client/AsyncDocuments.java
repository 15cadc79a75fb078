package io.tidemark.client;

import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** The asynchronous version of {@link Documents}, which describes the methods in full. */
public final class AsyncDocuments {
  private static final int IMPORT_ROWS_MAX = 500;

  private final AsyncTidemarkClient client;
  private final String path;

  AsyncDocuments(AsyncTidemarkClient client, String namespace) {
    this.client = client;
    this.path = "/v1/namespaces/" + ClientRequest.segment(namespace);
  }

  /** Looks up the document of a ref; empty if there is none. */
  public CompletableFuture<Optional<Document>> find(String ref) {
    return AsyncTidemarkClient.orNone(
        client.send(ClientRequest.get(refPath(ref)), Document::read), "ref_not_found");
  }

  /** Cancels the document of a ref. */
  public CompletableFuture<Document> cancel(String ref, String reason) {
    return client.send(
        ClientRequest.post(
            refPath(ref) + "/cancel", reason.isEmpty() ? Map.of() : Map.of("reason", reason)),
        Document::read);
  }

  /** Cancels the document that has this printed ID. */
  public CompletableFuture<Document> cancelById(String id, String reason) {
    Map<String, Object> body =
        reason.isEmpty() ? Map.of("id", id) : Map.of("id", id, "reason", reason);
    return client.send(ClientRequest.post(path + "/documents/cancel", body), Document::read);
  }

  private String refPath(String ref) {
    return path + "/refs/" + ClientRequest.segment(ref);
  }

  /**
   * Fetches one page of documents.
   *
   * @param pageToken {@link DocumentPage#nextPageToken()} of the previous page; empty for the first
   */
  public CompletableFuture<DocumentPage> page(DocumentFilter filter, String pageToken) {
    return client.send(
        ClientRequest.get(path + "/documents" + filter.query(pageToken)), DocumentPage::read);
  }

  /**
   * Writes documents as CSV and returns their number. The future fails with an {@link
   * java.io.UncheckedIOException} if the stream does.
   */
  public CompletableFuture<Long> export(DocumentFilter filter, CsvFormat format, OutputStream out) {
    return DocumentExport.start(token -> page(filter, token), format, out);
  }

  /** Records documents that another system issued. */
  public CompletableFuture<ImportResult> importAll(List<ImportedDocument> documents) {
    return importBatches(documents, false);
  }

  /** Checks an import without writing anything. */
  public CompletableFuture<ImportResult> checkImport(List<ImportedDocument> documents) {
    return importBatches(documents, true);
  }

  private CompletableFuture<ImportResult> importBatches(
      List<ImportedDocument> documents, boolean dryRun) {
    List<Map<String, Object>> rows = documents.stream().map(ImportedDocument::fields).toList();
    CompletableFuture<ImportResult> total =
        CompletableFuture.completedFuture(new ImportResult(0, 0));
    CompletableFuture<ImportResult> result = new CompletableFuture<>();
    for (int start = 0; start < rows.size(); start += IMPORT_ROWS_MAX) {
      int first = start;
      total =
          total.thenCompose(
              before -> result.isDone() ? result : importBatch(rows, first, dryRun, before));
    }
    // A future of its own, so that cancelling it skips the remaining batches.
    var _ =
        total.handle((sum, failure) ->
            failure == null ? result.complete(sum) : result.completeExceptionally(failure));
    return result;
  }

  private CompletableFuture<ImportResult> importBatch(
      List<Map<String, Object>> rows, int first, boolean dryRun, ImportResult before) {
    List<?> batch = rows.subList(first, Math.min(rows.size(), first + IMPORT_ROWS_MAX));
    return client
        .send(
            ClientRequest.post(
                path + "/documents/import", Map.of("documents", batch, "dry_run", dryRun)),
            before::plus)
        .exceptionallyCompose(failure -> {
          TidemarkException problem = TidemarkException.in(failure);
          return CompletableFuture.failedFuture(
              problem == null || first == 0
                  ? failure
                  : problem.explained(
                      "the first %d documents were %s; in the batch after them: %s"
                          .formatted(first, dryRun ? "valid" : "imported", problem.detail())));
        });
  }

  /** Continues after the last ID of another system. */
  public CompletableFuture<Void> continueAfter(String lastId) {
    return post("/continue", Map.of("after", lastId));
  }

  /** Resumes a namespace that a restore put on hold. */
  public CompletableFuture<Void> resume(List<String> lastIds) {
    return post("/resume", Map.of("after", lastIds));
  }

  /** See {@link Documents#resumeWithNothingElseIssued}. */
  public CompletableFuture<Void> resumeWithNothingElseIssued(List<String> lastIds) {
    return post("/resume", new TreeMap<>(Map.of("after", lastIds, "nothing_else_issued", true)));
  }

  private CompletableFuture<Void> post(String action, Map<String, Object> body) {
    CompletableFuture<JsonObject> sent =
        client.send(ClientRequest.post(path + action, body), response -> response);
    return Waiting.cancelling(sent, sent.thenAccept(response -> {}));
  }
}
