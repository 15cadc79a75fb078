package io.tidemark.encoding;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.document.OnceCommand;
import io.tidemark.core.document.OnceOutcome;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefOfValue;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.AnswerBatch;
import io.tidemark.core.state.AnswerCount;
import io.tidemark.core.state.AnswerKey;
import io.tidemark.core.state.AnswerRecord;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;

/** Encodes the commands, outcomes and records of idempotent requests and refs. */
final class OnceEncoding {

  private static final int VERSION = 1;

  static final TableEncoding<Long, AnswerBatch> ANSWERS =
      new TableEncoding<>(
          AnswerBatch.TABLE,
          (out, endMillis) -> out.cluster().number(endMillis, Long.BYTES),
          in -> in.cluster().number(Long.BYTES),
          (out, batch) ->
              out.array(3)
                  .number(VERSION)
                  .number(batch.epoch())
                  .list(batch.items(), OnceEncoding::writeItem)
                  .end(),
          in -> {
            in.open().version(VERSION);
            AnswerBatch batch = new AnswerBatch(in.number(), in.list(OnceEncoding::readItem));
            in.close();
            return batch;
          });

  static final TableEncoding<OneRow, AnswerCount> ANSWER_COUNT =
      new TableEncoding<>(
          AnswerCount.TABLE,
          (out, key) -> out.cluster(),
          in -> {
            in.cluster();
            return OneRow.KEY;
          },
          (out, count) -> out.array(2).number(VERSION).number(count.requests()).end(),
          in -> {
            in.open().version(VERSION);
            AnswerCount count = new AnswerCount(in.number());
            in.close();
            return count;
          });

  static final TableEncoding<RefKey, RefRecord> REFS =
      new TableEncoding<>(
          RefRecord.TABLE,
          (out, key) ->
              out.text(key.tenant().value())
                  .number(key.namespaceNumber(), Long.BYTES)
                  .text(key.ref().hex()),
          in ->
              new RefKey(
                  new TenantId(in.text()), in.number(Long.BYTES), new RequestHash(in.text())),
          OnceEncoding::writeRef,
          OnceEncoding::readRef);

  static final TableEncoding<RangeKey, RefOfValue> REFS_BY_VALUE =
      new TableEncoding<>(
          RefOfValue.TABLE,
          TableEncoding::writeRangeKey,
          TableEncoding::readRangeKey,
          (out, ref) -> out.array(2).number(VERSION).text(ref.document().hex()).end(),
          in -> {
            in.open().version(VERSION);
            RefOfValue ref = new RefOfValue(readHash(in));
            in.close();
            return ref;
          });

  static final TableEncoding<OneRow, AgeRecord> AGE =
      new TableEncoding<>(
          AgeRecord.TABLE,
          (out, key) -> out.cluster(),
          in -> {
            in.cluster();
            return OneRow.KEY;
          },
          (out, age) -> out.array(2).number(VERSION).number(age.lostMillis()).end(),
          in -> {
            in.open().version(VERSION);
            AgeRecord age = new AgeRecord(in.number());
            in.close();
            return age;
          });

  private OnceEncoding() {}

  /** Begins the command's array and writes its items. */
  static void writeCommand(CborWriter out, OnceCommand command) {
    switch (command) {
      case OnceCommand.Once c ->
          out.array(4)
              .text("once")
              .text(c.request().hex())
              .text(c.asked().hex())
              .item(c.command(), CommandEncoding::write);
      case OnceCommand.KeepIds c -> {
        NamespaceName namespace = c.namespace();
        out.array(4).text("keep_ids");
        (namespace == null ? out.nothing() : out.text(namespace.value()))
            .number(c.generation())
            .list(c.ids(), CborWriter::text);
      }
      case OnceCommand.BindRef c ->
          out.array(3).text("bind_ref").text(c.ref()).item(c.reservation(), CommandEncoding::write);
      case OnceCommand.EraseRef c ->
          out.array(3).text("erase_ref").text(c.namespace().value()).text(c.ref().hex());
    }
  }

  /** Reads the fields of a command of the given type. */
  static Command readCommand(String type, CborReader in) {
    return switch (type) {
      case "once" -> new OnceCommand.Once(readHash(in), readHash(in), CommandEncoding.read(in));
      case "keep_ids" ->
          new OnceCommand.KeepIds(
              in.optional(name -> new NamespaceName(name.text())),
              in.number(),
              in.list(CborReader::text));
      case "bind_ref" -> {
        String ref = in.text();
        if (!(CommandEncoding.read(in) instanceof LineCommand.ReserveRange reservation)) {
          throw in.malformed("a document gets its number by a reservation");
        }
        yield new OnceCommand.BindRef(ref, reservation);
      }
      case "erase_ref" -> new OnceCommand.EraseRef(new NamespaceName(in.text()), readHash(in));
      default -> new Command.Unrecognized(type);
    };
  }

  /** Begins the outcome's array and writes its items. */
  static void writeOutcome(CborWriter out, OnceOutcome outcome) {
    switch (outcome) {
      case OnceOutcome.Answered o ->
          out.array(4)
              .text("answered")
              .item(o.answer(), OnceEncoding::writeAnswer)
              .flag(o.again())
              .number(o.keptMillis());
      case OnceOutcome.IdsKept o -> out.array(2).text("ids_kept").list(o.ids(), CborWriter::text);
      case OnceOutcome.RefBound o ->
          out.array(4)
              .text("ref_bound")
              .number(o.namespaceNumber())
              .item(o.ref(), OnceEncoding::writeRef)
              .flag(o.again());
    }
  }

  /** Reads the fields of an outcome of the given type. */
  static Outcome readOutcome(String type, CborReader in) {
    return switch (type) {
      case "answered" -> new OnceOutcome.Answered(readAnswer(in), in.flag(), in.number());
      case "ids_kept" -> new OnceOutcome.IdsKept(in.list(CborReader::text));
      case "ref_bound" -> new OnceOutcome.RefBound(in.number(), readRef(in), in.flag());
      default -> throw UnsupportedVersionException.ofWord("outcome", type);
    };
  }

  static void writeAnswer(CborWriter out, AnswerRecord answer) {
    out.array(5)
        .number(VERSION)
        .text(answer.asked().hex())
        .number(answer.endMillis())
        .number(answer.epoch())
        .item(answer.outcome(), OutcomeEncoding::write)
        .end();
  }

  static AnswerRecord readAnswer(CborReader in) {
    in.open().version(VERSION);
    AnswerRecord answer =
        new AnswerRecord(readHash(in), in.number(), in.number(), OutcomeEncoding.read(in));
    in.close();
    return answer;
  }

  static void writeRef(CborWriter out, RefRecord ref) {
    out.array(7)
        .number(VERSION)
        .text(ref.ref())
        .text(ref.label().value())
        .item(ref.period(), ValueEncoding::writeWindow)
        .number(ref.value())
        .number(ref.boundMillis())
        .number(ref.epoch())
        .end();
  }

  static RefRecord readRef(CborReader in) {
    in.open().version(VERSION);
    RefRecord ref =
        new RefRecord(
            in.text(),
            CommandEncoding.readLabel(in),
            ValueEncoding.readWindow(in),
            in.number(),
            in.number(),
            in.number());
    in.close();
    return ref;
  }

  private static void writeItem(CborWriter out, AnswerBatch.Item item) {
    out.array(4)
        .text(item.key().tenant().value())
        .text(item.key().request().hex())
        .text(item.asked().hex())
        .item(item.outcome(), OutcomeEncoding::write)
        .end();
  }

  private static AnswerBatch.Item readItem(CborReader in) {
    in.open();
    AnswerKey key = new AnswerKey(new TenantId(in.text()), readHash(in));
    AnswerBatch.Item item = new AnswerBatch.Item(key, readHash(in), OutcomeEncoding.read(in));
    in.close();
    return item;
  }

  private static RequestHash readHash(CborReader in) {
    return new RequestHash(in.text());
  }
}
