package io.tidemark.node.register.line;

import io.tidemark.core.line.SeriesRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.series.SeriesCounters;
import io.tidemark.core.series.UnprintedSeries;
import io.tidemark.core.state.View;
import io.tidemark.core.value.RequestHash;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Pages through the recorded series of a namespace. */
final class SeriesPages {

  /** The hash of a page's last series, and the store's order of series. */
  private static final Pattern TOKEN =
      Pattern.compile("([0-9a-f]{%d})~([0-9a-f]*)".formatted(2 * RequestHash.BYTES));

  /** Bounds the read for a page, however many series are deleted. */
  private static final int VISITED_MAX = 20_000;

  private SeriesPages() {}

  /** Returns a page of series. Pages follow the store's order, and each is sorted by name. */
  static Page<String> read(
      View view, NamespaceRecord namespace, int limit, Optional<String> pageToken) {
    String order = view.table(SeriesRecord.TABLE).scanOrder();
    List<Map.Entry<RequestHash, String>> found = new ArrayList<>();
    SeriesRecord.scan(
        view,
        namespace,
        pageToken.map(token -> lastHash(token, order)).orElse(null),
        (hash, series) -> found.add(Map.entry(hash, series.name())) && found.size() <= limit);
    var page = Page.of(found, limit, last -> last.getKey().hex() + "~" + order);
    return new Page<>(
        page.items().stream().map(Map.Entry::getValue).sorted().toList(), page.nextPageToken());
  }

  /** Like {@link #read}, for unprinted series. A page can be short if many are deleted. */
  static Page<UnprintedSeries> readUnprinted(
      SeriesCounters counters, int limit, Optional<String> pageToken) {
    String order = counters.view().table(UnprintedSeries.TABLE).scanOrder();
    List<UnprintedSeries> listed = new ArrayList<>();
    AtomicReference<@Nullable RequestHash> last = new AtomicReference<>();
    AtomicInteger visited = new AtomicInteger();
    AtomicBoolean more = new AtomicBoolean();
    counters.scan(
        pageToken.map(token -> lastHash(token, order)).orElse(null),
        (hash, series) -> {
          more.set(
              (listed.size() == limit && !series.isDeleted())
                  || visited.incrementAndGet() > VISITED_MAX);
          if (!more.get()) {
            last.set(hash);
            if (!series.isDeleted()) {
              listed.add(series);
            }
          }
          return !more.get();
        });
    return new Page<>(
        listed.stream().sorted(Comparator.comparing(UnprintedSeries::name)).toList(),
        more.get() ? Optional.of(last.get() + "~" + order) : Optional.empty());
  }

  private static RequestHash lastHash(String pageToken, String order) {
    Matcher token = TOKEN.matcher(pageToken);
    if (!token.matches()) {
      throw ProblemException.invalidPageToken(pageToken);
    }
    if (!token.group(2).equals(order)) {
      throw ProblemException.refused(
          Problem.Code.PAGE_TOKEN_INVALID,
          "the order of the series has changed, because the data is being encrypted with a new key;"
              + " start again from the first page");
    }
    return new RequestHash(token.group(1));
  }
}
