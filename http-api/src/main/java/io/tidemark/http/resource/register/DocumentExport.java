package io.tidemark.http.resource.register;

import io.tidemark.clock.Ticker;
import io.tidemark.http.api.register.DocumentPage;
import io.tidemark.http.api.register.ListedDocument;
import io.tidemark.http.csv.CsvTable;
import io.tidemark.node.register.document.DocumentService.Page;
import io.tidemark.node.service.request.ProblemException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * The CSV file of a list of documents. It holds one page at a time and reads the next on demand, so
 * a slow client ties up neither memory nor a view of the store.
 *
 * <p>A filter can match nothing for longer than a connection may be silent. So the latest bytes are
 * held back, and released one at a time while the pages are empty.
 */
final class DocumentExport extends InputStream {

  private static final int HELD_BYTES_MAX = 512;

  /** Below the minute that many proxies wait. The header alone then lasts for most of an hour. */
  private static final Duration PAUSE = Duration.ofSeconds(50);

  private final Ticker ticker;
  private final CsvTable<ListedDocument> table;
  private final Function<Optional<String>, Page> pages;
  private ByteArrayInputStream buffered;
  private Optional<String> nextPageToken;
  private long lastReadNanos;

  /**
   * @param pages reads the page for a token
   */
  DocumentExport(
      CsvTable<ListedDocument> table,
      Page first,
      Function<Optional<String>, Page> pages,
      Ticker ticker) {
    this.ticker = ticker;
    this.lastReadNanos = ticker.nanos() - PAUSE.toNanos();
    this.table = table;
    this.pages = pages;
    this.buffered = bytes(new byte[0], table.header() + rows(first));
    this.nextPageToken = first.nextPageToken();
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    int lengthMax = fill();
    int count = buffered.read(buffer, offset, Math.min(length, lengthMax));
    lastReadNanos = ticker.nanos();
    return count;
  }

  /** Reads pages until some bytes may be sent, and returns the limit on their number. */
  private int fill() throws IOException {
    while (nextPageToken.isPresent()) {
      if (buffered.available() > HELD_BYTES_MAX) {
        return buffered.available() - HELD_BYTES_MAX;
      }
      if (buffered.available() > 0 && ticker.nanos() - lastReadNanos >= PAUSE.toNanos()) {
        return 1;
      }
      try {
        Page page = pages.apply(nextPageToken);
        buffered = bytes(buffered.readAllBytes(), rows(page));
        nextPageToken = page.nextPageToken();
      } catch (ProblemException e) {
        // The response has begun, so it can only be aborted.
        throw new IOException("the export failed: " + e.problem().detail(), e);
      }
    }
    return Integer.MAX_VALUE;
  }

  private String rows(Page page) {
    return table.rows(DocumentPage.of(page).documents());
  }

  private static ByteArrayInputStream bytes(byte[] start, String text) {
    byte[] rest = text.getBytes(StandardCharsets.UTF_8);
    return new ByteArrayInputStream(
        ByteBuffer.allocate(start.length + rest.length).put(start).put(rest).array());
  }
}
