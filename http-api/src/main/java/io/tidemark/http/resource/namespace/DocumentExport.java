package io.tidemark.http.resource.namespace;

import io.tidemark.http.api.id.DocumentPage;
import io.tidemark.http.api.id.ListedDocument;
import io.tidemark.http.csv.CsvTable;
import io.tidemark.node.service.Documents.Page;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Function;

/**
 * The CSV file of a list of documents. It holds one page at a time and reads the next on demand, so
 * a slow client ties up neither memory nor a view of the store.
 */
final class DocumentExport extends InputStream {

  private final CsvTable<ListedDocument> table;
  private final Function<Optional<String>, Result<Page>> pages;
  private ByteArrayInputStream buffered;
  private Optional<String> nextPageToken;

  /**
   * @param pages reads the page for a token
   */
  DocumentExport(
      CsvTable<ListedDocument> table, Page first, Function<Optional<String>, Result<Page>> pages) {
    this.table = table;
    this.pages = pages;
    this.buffered = bytes(table.header() + rows(first));
    this.nextPageToken = first.nextPageToken();
  }

  @Override
  public int read() throws IOException {
    fill();
    return buffered.read();
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    fill();
    return buffered.read(buffer, offset, length);
  }

  private void fill() throws IOException {
    while (buffered.available() == 0 && nextPageToken.isPresent()) {
      switch (pages.apply(nextPageToken)) {
        case Result.Failure<Page>(Problem problem) ->
            throw new IOException("the export failed: " + problem.detail());
        case Result.Success<Page>(Page page) -> {
          buffered = bytes(rows(page));
          nextPageToken = page.nextPageToken();
        }
      }
    }
  }

  private String rows(Page page) {
    return table.rows(DocumentPage.of(page).documents());
  }

  private static ByteArrayInputStream bytes(String text) {
    return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
  }
}
