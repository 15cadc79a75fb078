package io.tidemark.node.namespace.mark;

import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.Lines;
import io.tidemark.core.line.SeriesKey;
import io.tidemark.core.line.SeriesRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.Document;
import io.tidemark.core.register.Register;
import io.tidemark.core.state.View;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.RequestHash;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Lists where the lines of a namespace end: by series in the store's own order, then by period. */
public final class LineEnds {

  /**
   * The position of a page's last line: the hash of its series, if any, its period, and the store's
   * order of series, unless that is the order of their hashes.
   */
  private static final Pattern TOKEN =
      Pattern.compile(
          "([0-9a-f]{%d})_([0-9A-Za-z-]{0,32})(~[0-9a-f]+|)".formatted(2 * RequestHash.BYTES));

  private final SequencePrinting printing;

  public LineEnds(SequencePrinting printing) {
    this.printing = printing;
  }

  private record Line(RequestHash hash, String series, LineKey key, long mark) {
    PeriodLabel label() {
      return key.label();
    }
  }

  /**
   * Returns where a line ends if it has this mark.
   *
   * @param series empty unless each series has its own counter
   */
  public MarkService.LineEnd at(
      View view, NamespaceRecord namespace, String series, LineKey key, long mark) {
    return of(
        series,
        key.label(),
        lastId(view, namespace, series, key, mark),
        mark,
        printing.nextId(view, namespace, series, key.label(), mark));
  }

  /** Returns the line of an ID as it is once it has this mark, which is after that ID. */
  MarkService.LineEnd after(View view, NamespaceRecord namespace, LastId last, long mark) {
    PeriodLabel label = last.span().label();
    return of(
        last.series(),
        label,
        last.id(),
        mark,
        printing.nextId(view, namespace, last.details().series(), label, mark));
  }

  private static MarkService.LineEnd of(
      String series,
      PeriodLabel label,
      @Nullable String lastId,
      long mark,
      @Nullable String nextId) {
    return new MarkService.LineEnd(
        series.isEmpty() ? null : series,
        label.equals(PeriodLabel.NONE) ? null : label.value(),
        lastId,
        mark,
        nextId);
  }

  /** Returns the next ID of a sequence's newest line; null if it has none, or one per series. */
  @Nullable String nextId(View view, NamespaceRecord namespace) {
    List<PeriodLabel> periods = Lines.periods(view, namespace, "");
    if (periods.isEmpty()) {
      return null;
    }
    LineKey key = new LineKey(namespace.tenant(), namespace.number(), periods.getLast());
    LineRecord line = Objects.requireNonNull(view.table(LineRecord.TABLE).get(key));
    return printing.nextId(view, namespace, "", key.label(), line.highWaterMark());
  }

  /** Returns one page of the lines of a held namespace. */
  HoldService.Hold page(
      View view, NamespaceRecord namespace, int limit, Optional<String> pageToken) {
    Matcher token = TOKEN.matcher(pageToken.orElse(""));
    boolean continues = token.matches();
    if (pageToken.isPresent() && !continues) {
      throw ProblemException.invalidPageToken(pageToken.get());
    }
    String order = orderOf(view, namespace);
    if (continues && !token.group(3).equals(order)) {
      // The same position in another order would skip lines.
      throw ProblemException.refused(
          Problem.Code.PAGE_TOKEN_INVALID,
          "the order of the lines has changed since the previous page, because the data is"
              + " being encrypted with a new key; list them again from the first page");
    }
    RequestHash lastHash = continues ? new RequestHash(token.group(1)) : null;
    PeriodLabel lastLabel = continues ? new PeriodLabel(token.group(2)) : null;
    Collector lines = new Collector(view, namespace, limit + 1, new ArrayList<>());
    if (!Lines.areBySeries(namespace)) {
      lines.add(RequestHash.LOWEST, new SeriesRecord("", namespace.number()), lastLabel);
    } else {
      SeriesRecord begun =
          lastHash == null
              ? null
              : view.table(SeriesRecord.TABLE)
                  .get(new SeriesKey(namespace.tenant(), namespace.number(), lastHash));
      if (lastHash == null || begun == null || lines.add(lastHash, begun, lastLabel)) {
        SeriesRecord.scan(
            view, namespace, lastHash, (hash, series) -> lines.add(hash, series, null));
      }
    }
    List<Line> found = lines.found();
    return new HoldService.Hold(
        true,
        false,
        found.stream()
            .limit(limit)
            .map(line -> at(view, namespace, line.series(), line.key(), line.mark()))
            .toList(),
        found.size() > limit
            ? Optional.of(found.get(limit - 1))
                .map(last -> last.hash().hex() + "_" + last.label().value() + order)
            : Optional.empty());
  }

  /** Returns the end of a page token, which names the order of the lines. */
  private static String orderOf(View view, NamespaceRecord namespace) {
    String order = Lines.areBySeries(namespace) ? view.table(SeriesRecord.TABLE).scanOrder() : "";
    return order.isEmpty() ? "" : "~" + order;
  }

  private @Nullable String lastId(
      View view, NamespaceRecord namespace, String series, LineKey key, long mark) {
    SequenceRule rule = namespace.sequenceAt(namespace.templateVersion());
    long value = mark - rule.step();
    if (value < rule.start()) {
      return null;
    }
    Document last = Register.byValue(view, namespace, key, value);
    if (last != null) {
      IdRange single = new IdRange(value, mark, rule.step());
      return printing.ids(namespace, key.label(), single, last.epoch(), last.details()).getFirst();
    }
    return printing.masked(
        namespace,
        key.label(),
        value,
        new DocumentDetails(series, "", namespace.templateVersion()));
  }

  private record Collector(View view, NamespaceRecord namespace, int wanted, List<Line> found) {

    /** Adds the lines of a series that follow a period, and returns whether more are wanted. */
    boolean add(RequestHash hash, SeriesRecord series, @Nullable PeriodLabel after) {
      view.table(LineRecord.TABLE)
          .scan(
              new LineKey(
                  namespace.tenant(),
                  series.number(),
                  Objects.requireNonNullElse(after, PeriodLabel.NONE)),
              (key, line) -> {
                if (key.namespaceNumber() != series.number()) {
                  return false;
                }
                if (!key.label().equals(after)) {
                  found.add(new Line(hash, series.name(), key, line.highWaterMark()));
                }
                return found.size() < wanted;
              });
      return found.size() < wanted;
    }
  }
}
