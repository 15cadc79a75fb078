package io.tidemark.importer;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * What {@link SharedNumbers} compares. Cells are kept as hashes, 0 if empty, so that a row stays
 * small and no customer reaches a temporary file.
 *
 * @param run the same for adjacent rows with one number
 * @param total the total of the whole document
 * @param cells all cells; 0 if the row leaves out its date, as a continuation does
 */
public record RowTraits(int run, int type, int customer, int total, int cells) {

  public static final RowTraits NONE = new RowTraits(0, 0, 0, 0, 0);

  public static RowTraits read(DataInput in) throws IOException {
    return new RowTraits(in.readInt(), in.readInt(), in.readInt(), in.readInt(), in.readInt());
  }

  public void write(DataOutput out) throws IOException {
    out.writeInt(run);
    out.writeInt(type);
    out.writeInt(customer);
    out.writeInt(total);
    out.writeInt(cells);
  }
}
