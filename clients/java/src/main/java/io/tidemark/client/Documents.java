package io.tidemark.client;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;

/**
 * The register of one namespace's documents. It is thread-safe. Where a method sends several
 * requests, the client's deadline applies to each.
 */
public final class Documents {
  private final AsyncDocuments async;

  Documents(AsyncDocuments async) {
    this.async = async;
  }

  /** Looks up the document of a ref; empty if there is none. */
  public Optional<Document> find(String ref) {
    return Waiting.await(async.find(ref));
  }

  /**
   * Cancels the document of a ref. It keeps its ID, and repeating the call changes nothing.
   *
   * @param reason shown in the gap report; may be empty
   */
  public Document cancel(String ref, String reason) {
    return Waiting.await(async.cancel(ref, reason));
  }

  /** Like {@link #cancel}, but finds the document by its printed ID, so it needs no ref. */
  public Document cancelById(String id, String reason) {
    return Waiting.await(async.cancelById(id, reason));
  }

  /**
   * Fetches one page of documents.
   *
   * @param pageToken {@link DocumentPage#nextPageToken()} of the previous page; empty for the first
   */
  public DocumentPage page(DocumentFilter filter, String pageToken) {
    return Waiting.await(async.page(filter, pageToken));
  }

  /**
   * Returns documents in the order of issue. Iterating fetches pages on demand, so it can throw a
   * {@link TidemarkException}; calling the iterator again then retries the page.
   */
  public Iterable<Document> list(DocumentFilter filter) {
    return () ->
        new Iterator<>() {
          private Iterator<Document> fetched = Collections.emptyIterator();
          private Optional<String> pageToken = Optional.of("");

          @Override
          public boolean hasNext() {
            while (!fetched.hasNext() && pageToken.isPresent()) {
              DocumentPage page = page(filter, pageToken.get());
              fetched = page.documents().iterator();
              pageToken = page.nextPageToken();
            }
            return fetched.hasNext();
          }

          @Override
          public Document next() {
            if (!hasNext()) {
              throw new NoSuchElementException();
            }
            return fetched.next();
          }
        };
  }

  /**
   * Writes documents as CSV and returns their number. The stream is flushed, but not closed. After
   * an exception, the output is incomplete.
   */
  public long export(DocumentFilter filter, CsvFormat format, OutputStream out) throws IOException {
    try {
      return Waiting.await(async.export(filter, format, out));
    } catch (IllegalStateException e) {
      if (e.getCause() instanceof UncheckedIOException failure) {
        throw failure.getCause();
      }
      throw e;
    }
  }

  /**
   * Records documents that another system issued, in a gapless sequence. They are sent in atomic
   * batches of 500. If one fails, earlier ones stay imported, and the whole call can be repeated.
   */
  public ImportResult importAll(List<ImportedDocument> documents) {
    return Waiting.await(async.importAll(documents));
  }

  /**
   * Like {@link #importAll}, but writes nothing. It doesn't detect contradictions between documents
   * in different batches.
   */
  public ImportResult checkImport(List<ImportedDocument> documents) {
    return Waiting.await(async.checkImport(documents));
  }

  /** Continues after the last ID of another system, in that ID's period and series only. */
  public void continueAfter(String lastId) {
    Waiting.await(async.continueAfter(lastId));
  }

  /**
   * Resumes a namespace that a restore put on hold.
   *
   * @param lastIds the last ID that was handed out, booked or not, in each period and series. A
   *     gapless sequence needs one for each series in each open period, unless that was imported
   */
  public void resume(List<String> lastIds) {
    Waiting.await(async.resume(lastIds));
  }

  /**
   * As {@link #resume}, and states that no line has handed out an ID after the given, imported or
   * restored ones. If that is wrong, IDs are duplicated.
   */
  public void resumeWithNothingElseIssued(List<String> lastIds) {
    Waiting.await(async.resumeWithNothingElseIssued(lastIds));
  }
}
