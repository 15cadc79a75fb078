package io.tidemark.importer.reconcile;

import static io.tidemark.http.json.ApiJson.emptyToNull;

import io.tidemark.http.api.file.Discrepancy;
import java.io.Closeable;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

/** One list of a report. It counts all items, and keeps the first ones. */
final class Discrepancies implements Closeable {

  private static final Spool.Codec<Discrepancy> CODEC =
      new Spool.Codec<>() {
        @Override
        public void write(DataOutput out, Discrepancy item) throws IOException {
          out.writeInt(item.differences().size());
          for (Discrepancy.FieldDifference each : item.differences()) {
            out.writeUTF(each.field());
            out.writeUTF(each.here());
            out.writeUTF(each.inFile());
          }
          out.writeInt(Objects.requireNonNullElse(item.row(), 0));
          out.writeUTF(item.id());
          out.writeUTF(Objects.toString(item.ref(), ""));
          out.writeUTF(Objects.toString(item.transaction(), ""));
          out.writeUTF(Objects.toString(item.date(), ""));
          out.writeUTF(Objects.toString(item.state(), ""));
        }

        @Override
        public Discrepancy read(DataInput in) throws IOException {
          List<Discrepancy.FieldDifference> differences = new ArrayList<>();
          for (int i = in.readInt(); i > 0; i--) {
            differences.add(
                new Discrepancy.FieldDifference(in.readUTF(), in.readUTF(), in.readUTF()));
          }
          int row = in.readInt();
          return new Discrepancy(
              in.readUTF(),
              row == 0 ? null : row,
              emptyToNull(in.readUTF()),
              emptyToNull(in.readUTF()),
              emptyToNull(in.readUTF()),
              emptyToNull(in.readUTF()),
              differences);
        }
      };

  private final Spool<Discrepancy> kept;
  private final int keptMax;
  private long count;

  Discrepancies(Reconciliation.Capacity capacity) {
    this.kept = new Spool<>(CODEC, Reconciliation.Capacity.LISTED_IN_MEMORY_MAX);
    this.keptMax = capacity.listedMax();
  }

  void add(Discrepancy item) {
    if (count++ < keptMax) {
      kept.add(item);
    }
  }

  Collection<Discrepancy> kept() {
    return kept;
  }

  long count() {
    return count;
  }

  boolean isTruncated() {
    return count > keptMax;
  }

  @Override
  public void close() throws IOException {
    kept.close();
  }
}
