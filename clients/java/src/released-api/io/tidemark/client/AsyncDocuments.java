package io.tidemark.client;

import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

public final class AsyncDocuments {
  private AsyncDocuments() {}

  public native CompletableFuture<Optional<Document>> find(String a);

  public native CompletableFuture<Document> cancel(String a, String b);

  public native CompletableFuture<DocumentPage> page(DocumentFilter a, String b);

  public native CompletableFuture<Long> export(DocumentFilter a, CsvFormat b, OutputStream c);

  public native CompletableFuture<ImportResult> importAll(List<ImportedDocument> a);

  public native CompletableFuture<ImportResult> checkImport(List<ImportedDocument> a);

  public native CompletableFuture<Void> continueAfter(String a);

  public native CompletableFuture<Void> resume(List<String> a);

  public native CompletableFuture<Document> cancelById(String a, String b);

  public native CompletableFuture<Void> resumeWithNothingElseIssued(List<String> a);
}
