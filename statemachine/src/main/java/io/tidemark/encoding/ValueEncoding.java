package io.tidemark.encoding;

import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.Precondition;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SnowflakeRule;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.core.window.WindowOwner;
import io.tidemark.core.window.WorkerClass;
import io.tidemark.core.window.WorkerKey;
import io.tidemark.layout.UuidRendering;
import io.tidemark.period.Reset;
import io.tidemark.period.YearStart;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Encodes the values inside commands, outcomes and records. Tuples never gain items. */
final class ValueEncoding {

  private ValueEncoding() {}

  static void writePosition(CborWriter out, LogPosition position) {
    out.array(2).number(position.term()).number(position.index()).end();
  }

  static LogPosition readPosition(CborReader in) {
    in.open();
    LogPosition position = new LogPosition(in.number(), in.number());
    in.closeExactly();
    return position;
  }

  static void writeWindow(CborWriter out, TimeWindow window) {
    out.array(2).number(window.startMillis()).number(window.endMillis()).end();
  }

  static TimeWindow readWindow(CborReader in) {
    in.open();
    TimeWindow window = new TimeWindow(in.number(), in.number());
    in.closeExactly();
    return window;
  }

  /** Returns how many items {@link #writePeriod} appends. */
  static int periodItems(TimeWindow period) {
    return period.equals(TimeWindow.EMPTY) ? 0 : 1;
  }

  /** Appends the period's time window. Writes nothing if there is none, as older versions did. */
  static void writePeriod(CborWriter out, TimeWindow period) {
    if (!period.equals(TimeWindow.EMPTY)) {
      writeWindow(out, period);
    }
  }

  /** Reads the appended period, if any. */
  static TimeWindow readPeriod(CborReader in) {
    return in.hasMore() ? readWindow(in) : TimeWindow.EMPTY;
  }

  static void writeDetails(CborWriter out, DocumentDetails details) {
    out.array(3)
        .text(details.series())
        .text(details.date())
        .number(details.templateVersion())
        .end();
  }

  /** Reads the details that may follow a value's other items. */
  static DocumentDetails readDetails(CborReader in) {
    if (!in.hasMore()) {
      return DocumentDetails.NONE;
    }
    in.open();
    DocumentDetails details = new DocumentDetails(in.text(), in.text(), in.smallNumber());
    in.closeExactly();
    return details;
  }

  static void writeRange(CborWriter out, IdRange range) {
    out.array(3).number(range.first()).number(range.end()).number(range.step()).end();
  }

  static IdRange readRange(CborReader in) {
    in.open();
    IdRange range = new IdRange(in.number(), in.number(), in.number());
    in.closeExactly();
    return range;
  }

  static void writeWorkerClass(CborWriter out, WorkerClass workerClass) {
    out.array(2).number(workerClass.timeUnitMillis()).number(workerClass.workerBits()).end();
  }

  static WorkerClass readWorkerClass(CborReader in) {
    in.open();
    WorkerClass workerClass = new WorkerClass(in.smallNumber(), in.smallNumber());
    in.closeExactly();
    return workerClass;
  }

  static void writeWorker(CborWriter out, WorkerKey worker) {
    out.array(2)
        .item(worker.workerClass(), ValueEncoding::writeWorkerClass)
        .number(worker.number())
        .end();
  }

  static WorkerKey readWorker(CborReader in) {
    in.open();
    WorkerKey worker = new WorkerKey(readWorkerClass(in), in.smallNumber());
    in.closeExactly();
    return worker;
  }

  static void writeOwner(CborWriter out, WindowOwner owner) {
    switch (owner) {
      case WindowOwner.TimeLine(IncarnationNumber incarnation) ->
          out.array(2).text("incarnation").number(incarnation.value()).end();
      case WindowOwner.Worker(WorkerKey worker) ->
          out.array(2).text("worker").item(worker, ValueEncoding::writeWorker).end();
    }
  }

  static WindowOwner readOwner(CborReader in) {
    in.open();
    String type = in.text();
    WindowOwner owner =
        switch (type) {
          case "incarnation" -> new WindowOwner.TimeLine(readIncarnation(in));
          case "worker" -> new WindowOwner.Worker(readWorker(in));
          default -> throw UnsupportedVersionException.ofWord("window owner", type);
        };
    in.closeExactly();
    return owner;
  }

  static void writePrecondition(CborWriter out, Precondition precondition) {
    switch (precondition) {
      case Precondition.None ignored -> out.array(1).text("none").end();
      case Precondition.Absent ignored -> out.array(1).text("absent").end();
      case Precondition.Present ignored -> out.array(1).text("present").end();
      case Precondition.AtGeneration(long generation) ->
          out.array(2).text("generation").number(generation).end();
    }
  }

  static Precondition readPrecondition(CborReader in) {
    in.open();
    String type = in.text();
    Precondition precondition =
        switch (type) {
          case "none" -> new Precondition.None();
          case "absent" -> new Precondition.Absent();
          case "present" -> new Precondition.Present();
          case "generation" -> new Precondition.AtGeneration(in.number());
          default -> throw UnsupportedVersionException.ofWord("precondition", type);
        };
    in.closeExactly();
    return precondition;
  }

  static void writeRule(CborWriter out, NamespaceRule rule) {
    // The default form is omitted, so a rule that older versions support keeps its encoding.
    boolean expiring = rule.retentionMillis() != 0;
    boolean formed = expiring || !rule.form().equals(Form.standardOf(rule.kind()));
    out.array(expiring ? 6 : formed ? 5 : 4).item(rule.kind(), EnumEncoding.KIND::write);
    SequenceRule sequence = rule.sequence();
    if (sequence == null) {
      out.nullValue();
    } else {
      writeSequence(out, sequence);
    }
    out.text(rule.description()).item(rule.labels(), ValueEncoding::writeLabels);
    if (formed) {
      writeForm(out, rule.form());
    }
    if (expiring) {
      out.number(rule.retentionMillis());
    }
    out.end();
  }

  static NamespaceRule readRule(CborReader in) {
    in.open();
    Kind kind = EnumEncoding.KIND.read(in);
    SequenceRule sequence = readSequence(in);
    String description = in.text();
    SortedMap<String, String> labels = readLabels(in);
    Form form = in.hasMore() ? readForm(in) : Form.standardOf(kind);
    long retentionMillis = in.hasMore() ? in.number() : 0;
    in.close();
    return new NamespaceRule(kind, sequence, description, labels, form, retentionMillis);
  }

  private static void writeForm(CborWriter out, Form form) {
    switch (form) {
      case Form.Fixed _ -> out.array(1).text("fixed").end();
      case Form.Rendered(UuidRendering rendering) ->
          out.array(2).text("rendering").item(rendering, EnumEncoding.RENDERING::write).end();
      case Form.Prefixed(String prefix) -> out.array(2).text("prefix").text(prefix).end();
      case Form.LaidOut(SnowflakeRule layout) ->
          out.array(7 + WorkerRangeEncoding.items(layout.workers()))
              .text(layout.workers() == null ? "layout" : "layout_workers")
              .number(layout.epochMillis())
              .number(layout.timeUnitMillis())
              .number(layout.timeBits())
              .number(layout.workerBits())
              .number(layout.sequenceBits())
              .item(layout.order(), EnumEncoding.ORDER::write)
              .item(layout, (to, rule) -> WorkerRangeEncoding.append(to, rule.workers()))
              .end();
    }
  }

  private static Form readForm(CborReader in) {
    in.open();
    String type = in.text();
    Form form =
        switch (type) {
          case "fixed" -> new Form.Fixed();
          case "rendering" -> new Form.Rendered(EnumEncoding.RENDERING.read(in));
          case "prefix" -> new Form.Prefixed(in.text());
          case "layout", "layout_workers" ->
              new Form.LaidOut(
                  new SnowflakeRule(
                      in.number(),
                      in.smallNumber(),
                      in.smallNumber(),
                      in.smallNumber(),
                      in.smallNumber(),
                      EnumEncoding.ORDER.read(in),
                      type.equals("layout") ? null : WorkerRangeEncoding.read(in)));
          default -> throw UnsupportedVersionException.ofWord("form", type);
        };
    in.closeExactly();
    return form;
  }

  private static void writeSequence(CborWriter out, SequenceRule sequence) {
    Numbering numbering = sequence.numbering();
    boolean numbered = !numbering.equals(Numbering.DEFAULT);
    boolean late = numbered || sequence.lateMillis() != 0;
    boolean fiscal = late || !sequence.yearStart().isJanuary1();
    boolean templated = fiscal || hasTemplateFields(sequence);
    out.array(numbered ? 14 : late ? 11 : fiscal ? 10 : templated ? 9 : 6)
        .item(sequence.mode(), EnumEncoding.MODE::write)
        .number(sequence.start())
        .number(sequence.step())
        .number(sequence.max())
        .number(sequence.rangeSizeMin())
        .number(sequence.rangeSizeMax());
    if (templated) {
      writeTemplateFields(out, sequence);
    }
    if (fiscal) {
      out.text(sequence.yearStart().toString());
    }
    if (late) {
      out.number(sequence.lateMillis());
    }
    if (numbered) {
      out.number(numbering.earlyMillis())
          .flag(numbering.chronological())
          .flag(numbering.sharedCounter());
    }
    out.end();
  }

  /** Returns whether the rule has a template, reset or zone, which the first version lacked. */
  private static boolean hasTemplateFields(SequenceRule sequence) {
    return sequence.template() != null
        || sequence.reset() != Reset.NONE
        || !sequence.zone().equals(SequenceRule.ZONE_DEFAULT);
  }

  private static void writeTemplateFields(CborWriter out, SequenceRule sequence) {
    String template = sequence.template();
    if (template == null) {
      out.nullValue();
    } else {
      out.text(template);
    }
    out.item(sequence.reset(), EnumEncoding.RESET::write).text(sequence.zone());
  }

  private static @Nullable SequenceRule readSequence(CborReader in) {
    return in.optional(
        sequence -> {
          sequence.open();
          SequenceRule rule =
              new SequenceRule(
                  EnumEncoding.MODE.read(sequence),
                  sequence.number(),
                  sequence.number(),
                  sequence.number(),
                  sequence.number(),
                  sequence.number());
          if (sequence.hasMore()) {
            rule =
                rule.withTemplate(
                    sequence.optional(CborReader::text),
                    EnumEncoding.RESET.read(sequence),
                    sequence.text());
          }
          if (sequence.hasMore()) {
            rule = rule.withYearStart(readYearStart(sequence));
          }
          if (sequence.hasMore()) {
            rule = rule.withLate(sequence.number());
          }
          if (sequence.hasMore()) {
            rule =
                rule.withNumbering(
                    new Numbering(sequence.number(), sequence.flag(), sequence.flag()));
          }
          sequence.close();
          return rule;
        });
  }

  private static YearStart readYearStart(CborReader in) {
    String text = in.text();
    return YearStart.parse(text)
        .orElseThrow(
            () -> new MalformedEncodingException("no year can begin on '%s'".formatted(text)));
  }

  /** Writes alternating names and values, sorted by name regardless of the map's comparator. */
  private static void writeLabels(CborWriter out, SortedMap<String, String> labels) {
    SortedMap<String, String> sorted = new TreeMap<>(Collections.unmodifiableMap(labels));
    out.array(2 * sorted.size());
    sorted.forEach((name, value) -> out.text(name).text(value));
    out.end();
  }

  private static SortedMap<String, String> readLabels(CborReader in) {
    in.open();
    SortedMap<String, String> labels = new TreeMap<>();
    while (in.hasMore()) {
      labels.put(in.text(), in.text());
    }
    in.closeExactly();
    return labels;
  }

  static IncarnationNumber readIncarnation(CborReader in) {
    return new IncarnationNumber(in.number());
  }

  static void writeFault(CborWriter out, FieldFault fault) {
    out.array(2).text(fault.field()).text(fault.detail()).end();
  }

  static FieldFault readFault(CborReader in) {
    in.open();
    FieldFault fault = new FieldFault(in.text(), in.text());
    in.close();
    return fault;
  }
}
