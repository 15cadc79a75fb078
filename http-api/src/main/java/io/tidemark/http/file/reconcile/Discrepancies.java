package io.tidemark.http.file.reconcile;

import io.tidemark.http.api.file.Discrepancy;
import io.tidemark.http.json.ApiJson;
import java.io.Closeable;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Collection;

/** One list of a report. It counts all items, and keeps the first ones. */
final class Discrepancies implements Closeable {

  private static final Spool.Codec<Discrepancy> CODEC =
      new Spool.Codec<>() {
        @Override
        public void write(DataOutput out, Discrepancy item) throws IOException {
          byte[] json = ApiJson.write(item);
          out.writeInt(json.length);
          out.write(json);
        }

        @Override
        public Discrepancy read(DataInput in) throws IOException {
          byte[] json = new byte[in.readInt()];
          in.readFully(json);
          return ApiJson.MAPPER.readValue(json, Discrepancy.class);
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
