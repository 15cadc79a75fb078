package io.tidemark.node.service;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;

/**
 * The IDs of consecutive values of one number line, in order. The first and the last ID determine
 * all the others.
 */
public final class IdRun extends AbstractList<String> implements RandomAccess {

  private final List<String> ids;

  /** Creates a run of at least one ID. */
  public IdRun(List<String> ids) {
    this.ids = List.copyOf(ids);
  }

  @Override
  public String get(int index) {
    return ids.get(index);
  }

  @Override
  public int size() {
    return ids.size();
  }
}
