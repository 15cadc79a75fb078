package io.tidemark.encoding;

import io.tidemark.access.NamePattern;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.document.DocumentIndex;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.PromisedRecord;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionDeadline;
import io.tidemark.core.transaction.TransactionItem;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionOfValues;
import io.tidemark.core.transaction.TransactionOutcome;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import java.util.List;

/** Encodes the commands, outcomes and records of transactions. */
final class TransactionEncoding {

  private static final int VERSION = 1;

  static final TableEncoding<TransactionKey, TransactionRecord> TRANSACTIONS =
      new TableEncoding<>(
          TransactionRecord.TABLE,
          TransactionEncoding::writeKey,
          TransactionEncoding::readKey,
          TransactionEncoding::writeTransaction,
          TransactionEncoding::readTransaction);

  static final TableEncoding<TransactionDeadline, OneRow> DEADLINES =
      new TableEncoding<>(
          TransactionDeadline.TABLE,
          (out, key) -> {
            out.cluster()
                .number(key.over() ? 1 : 0, Byte.BYTES)
                .number(key.endMillis(), Long.BYTES);
            writeKey(out, key.transaction());
          },
          in ->
              new TransactionDeadline(
                  in.cluster().number(Byte.BYTES) == 1, in.number(Long.BYTES), readKey(in)),
          (out, row) -> out.array(1).number(VERSION).end(),
          in -> {
            in.open().version(VERSION);
            in.close();
            return OneRow.KEY;
          });

  static final TableEncoding<RangeKey, GapRecord> GAPS =
      new TableEncoding<>(
          GapRecord.TABLE,
          TableEncoding::writeRangeKey,
          TableEncoding::readRangeKey,
          (out, gap) -> {
            boolean detailed = !gap.details().equals(DocumentDetails.NONE);
            out.array(detailed ? 8 : 7)
                .number(VERSION)
                .number(gap.end())
                .item(gap.cause(), EnumEncoding.GAP::write)
                .text(gap.reason())
                .number(gap.timeMillis())
                .text(gap.by())
                .text(gap.transaction());
            if (detailed) {
              ValueEncoding.writeDetails(out, gap.details());
            }
            out.end();
          },
          in -> {
            in.open().version(VERSION);
            GapRecord gap =
                new GapRecord(
                    in.number(),
                    EnumEncoding.GAP.read(in),
                    in.text(),
                    in.number(),
                    in.text(),
                    in.text(),
                    ValueEncoding.readDetails(in));
            in.close();
            return gap;
          });

  static final TableEncoding<NamespaceKey, PromisedRecord> PROMISED =
      new TableEncoding<>(
          PromisedRecord.TABLE,
          TableEncoding::writeNameKey,
          TableEncoding::readNameKey,
          (out, promised) -> out.array(2).number(VERSION).number(promised.count()).end(),
          in -> {
            in.open().version(VERSION);
            PromisedRecord promised = new PromisedRecord(in.number());
            in.close();
            return promised;
          });

  static final TableEncoding<RangeKey, TransactionOfValues> BY_VALUE =
      new TableEncoding<>(
          TransactionOfValues.TABLE,
          TableEncoding::writeRangeKey,
          TableEncoding::readRangeKey,
          (out, values) ->
              out.array(3).number(VERSION).number(values.first()).text(values.transaction()).end(),
          in -> {
            in.open().version(VERSION);
            TransactionOfValues values = new TransactionOfValues(in.number(), in.text());
            in.close();
            return values;
          });

  private TransactionEncoding() {}

  /** Begins the command's array and writes its items. */
  static void writeCommand(CborWriter out, TransactionCommand command) {
    switch (command) {
      case TransactionCommand.Reserve c -> {
        out.array(c.compensations().isEmpty() ? 5 : 6)
            .text("tx_reserve")
            .text(c.id())
            .list(c.wanted(), TransactionEncoding::writeWanted)
            .text(c.ref())
            .number(c.ttlMillis());
        if (!c.compensations().isEmpty()) {
          out.list(c.compensations(), CompensationEncoding::writeCall);
        }
      }
      case TransactionCommand.Commit c -> {
        out.array(3 + conditionItems(c.attempt(), c.scope()))
            .text("tx_commit")
            .text(c.id())
            .list(c.places(), TransactionEncoding::writePlace);
        writeConditions(out, c.attempt(), c.scope());
      }
      case TransactionCommand.Annul c -> {
        boolean extended = c.featureLevel() >= FeatureLevel.REGISTRY;
        out.array(extended ? 5 : 3).text("tx_void").text(c.id()).text(c.reason());
        if (extended) {
          out.number(c.attempt()).item(c.scope(), TransactionEncoding::writeScope);
        }
      }
      case TransactionCommand.Cancel c -> {
        out.array(c.scope().isStated() ? 4 : 3).text("tx_cancel").text(c.id()).text(c.reason());
        if (c.scope().isStated()) {
          writeScope(out, c.scope());
        }
      }
    }
  }

  /** Reads the fields of a command of the given type. */
  static Command readCommand(String type, CborReader in) {
    return switch (type) {
      case "tx_reserve" ->
          new TransactionCommand.Reserve(
              in.text(),
              in.list(TransactionEncoding::readWanted),
              in.text(),
              in.number(),
              in.hasMore() ? in.list(CompensationEncoding::readCall) : List.of());
      case "tx_commit" ->
          new TransactionCommand.Commit(
              in.text(),
              in.list(TransactionEncoding::readPlace),
              readAttempt(in),
              readOptionalScope(in));
      case "tx_void" ->
          new TransactionCommand.Annul(
              in.text(), in.text(), readAttempt(in), readOptionalScope(in));
      case "tx_cancel" ->
          new TransactionCommand.Cancel(in.text(), in.text(), readOptionalScope(in));
      default -> new Command.Unrecognized(type);
    };
  }

  /** Begins the outcome's array and writes its items. */
  static void writeOutcome(CborWriter out, TransactionOutcome outcome) {
    switch (outcome) {
      case TransactionOutcome.TransactionStored o ->
          out.array(3)
              .text("tx_stands")
              .item(o.transaction(), TransactionEncoding::writeTransaction)
              .flag(o.replayed());
    }
  }

  /** Reads the fields of an outcome of the given type. */
  static Outcome readOutcome(String type, CborReader in) {
    if (!type.equals("tx_stands")) {
      throw UnsupportedVersionException.ofWord("outcome", type);
    }
    return new TransactionOutcome.TransactionStored(readTransaction(in), in.flag());
  }

  /** Reads the attempt that may follow a command's other fields. */
  static long readAttempt(CborReader in) {
    return in.hasMore() ? in.number() : TransactionAttempts.NONE;
  }

  /** Reads the scope that may be a command's last field. */
  static IssueScope readOptionalScope(CborReader in) {
    return in.hasMore() ? readScope(in) : IssueScope.UNSTATED;
  }

  /** Returns how many items {@link #writeConditions} appends. */
  static int conditionItems(long attempt, IssueScope scope) {
    return scope.isStated() ? 2 : attempt != TransactionAttempts.NONE ? 1 : 0;
  }

  /** Appends only the items that a command needs, so that older ones keep their encoding. */
  static void writeConditions(CborWriter out, long attempt, IssueScope scope) {
    if (conditionItems(attempt, scope) > 0) {
      out.number(attempt);
    }
    if (scope.isStated()) {
      writeScope(out, scope);
    }
  }

  private static void writeScope(CborWriter out, IssueScope scope) {
    out.list(scope.patterns(), (item, pattern) -> item.text(pattern.text()));
  }

  private static IssueScope readScope(CborReader in) {
    return new IssueScope(in.list(item -> new NamePattern(item.text())));
  }

  private static void writeWanted(CborWriter out, TransactionCommand.Wanted wanted) {
    out.array(4)
        .text(wanted.namespace().value())
        .number(wanted.count())
        .flag(wanted.early())
        .item(wanted.place(), TransactionEncoding::writePlace)
        .end();
  }

  private static TransactionCommand.Wanted readWanted(CborReader in) {
    in.open();
    TransactionCommand.Wanted wanted =
        new TransactionCommand.Wanted(
            new NamespaceName(in.text()), in.smallNumber(), in.flag(), readPlace(in));
    in.close();
    return wanted;
  }

  private static void writePlace(CborWriter out, TransactionCommand.Place place) {
    out.array(place.isExtended() ? 5 : 2)
        .text(place.label().value())
        .item(place.window(), ValueEncoding::writeWindow);
    if (place.isExtended()) {
      out.item(place.details(), ValueEncoding::writeDetails)
          .flag(place.dated())
          .list(place.ids(), CborWriter::text);
    }
    out.end();
  }

  private static TransactionCommand.Place readPlace(CborReader in) {
    in.open();
    TransactionCommand.Place place =
        new TransactionCommand.Place(
            CommandEncoding.readLabel(in),
            ValueEncoding.readWindow(in),
            ValueEncoding.readDetails(in),
            in.hasMore() && in.flag(),
            in.hasMore() ? in.list(CborReader::text) : List.of());
    in.close();
    return place;
  }

  private static void writeTransaction(CborWriter out, TransactionRecord transaction) {
    TransactionRecord.Commit commit = transaction.commit();
    boolean hasOrigin =
        commit != null
            || transaction.origin() != TransactionRecord.Origin.impliedBy(transaction.items());
    boolean hasScopes = hasOrigin || !transaction.voidScopes().isEmpty();
    boolean hasSaga = hasScopes || !transaction.saga().isEmpty();
    out.array(
            10
                + (hasSaga ? 1 : 0)
                + (hasScopes ? 1 : 0)
                + (hasOrigin ? 1 : 0)
                + (commit != null ? 2 : 0))
        .number(VERSION)
        .text(transaction.id())
        .item(transaction.state(), EnumEncoding.TRANSACTION::write)
        .list(transaction.items(), TransactionEncoding::writeItem)
        .text(transaction.ref())
        .number(transaction.openedMillis())
        .number(transaction.endMillis())
        .number(transaction.endedMillis())
        .text(transaction.reason())
        .text(transaction.by());
    if (hasSaga) {
      out.text(transaction.saga());
    }
    if (hasScopes) {
      out.list(transaction.voidScopes(), TransactionEncoding::writeScope);
    }
    if (hasOrigin) {
      out.item(transaction.origin(), EnumEncoding.ORIGIN::write);
    }
    if (commit != null) {
      out.number(commit.millis()).text(commit.by());
    }
    out.end();
  }

  private static TransactionRecord readTransaction(CborReader in) {
    in.open().version(VERSION);
    String id = in.text();
    TransactionState state = EnumEncoding.TRANSACTION.read(in);
    List<TransactionItem> items = in.list(TransactionEncoding::readItem);
    TransactionRecord transaction =
        new TransactionRecord(
            id,
            state,
            items,
            in.text(),
            in.number(),
            in.number(),
            in.number(),
            in.text(),
            in.text(),
            in.hasMore() ? in.text() : "",
            in.hasMore() ? in.list(TransactionEncoding::readScope) : List.of(),
            in.hasMore() ? EnumEncoding.ORIGIN.read(in) : TransactionRecord.Origin.impliedBy(items),
            in.hasMore() ? new TransactionRecord.Commit(in.number(), in.text()) : null);
    in.close();
    return transaction;
  }

  private static void writeItem(CborWriter out, TransactionItem item) {
    boolean extended =
        !item.details().equals(DocumentDetails.NONE)
            || !item.ids().isEmpty()
            || item.serial() != DocumentIndex.NO_SERIAL;
    out.array(extended ? 11 : 8)
        .text(item.namespace().value())
        .number(item.namespaceNumber())
        .number(item.count())
        .flag(item.early())
        .text(item.label().value())
        .item(item.period(), ValueEncoding::writeWindow)
        .item(item.range(), ValueEncoding::writeRange)
        .number(item.epoch());
    if (extended) {
      out.item(item.details(), ValueEncoding::writeDetails)
          .list(item.ids(), CborWriter::text)
          .number(item.serial());
    }
    out.end();
  }

  private static TransactionItem readItem(CborReader in) {
    in.open();
    TransactionItem item =
        new TransactionItem(
            new NamespaceName(in.text()),
            in.number(),
            in.smallNumber(),
            in.flag(),
            CommandEncoding.readLabel(in),
            ValueEncoding.readWindow(in),
            ValueEncoding.readRange(in),
            in.number(),
            ValueEncoding.readDetails(in),
            in.hasMore() ? in.list(CborReader::text) : List.of(),
            in.hasMore() ? in.number() : DocumentIndex.NO_SERIAL);
    in.close();
    return item;
  }

  private static void writeKey(KeyWriter out, TransactionKey key) {
    out.text(key.tenant().value()).text(key.id());
  }

  private static TransactionKey readKey(KeyReader in) {
    return new TransactionKey(new TenantId(in.text()), in.text());
  }
}
