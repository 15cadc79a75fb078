package io.tidemark.node;

import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.node.issue.support.AppliedState;
import io.tidemark.node.log.StateReader;

/** Gives generators access to this node's copy of the replicated state. */
record KnownState(StateReader state) implements AppliedState {

  @Override
  public int featureLevel() {
    return state.read(view -> view.cluster().featureLevel());
  }

  @Override
  public long replicatedMillis() {
    return state.read(view -> view.cluster().replicatedTimeMillis());
  }

  @Override
  public long highWaterMark(LineKey key) {
    return state.read(view -> {
      LineRecord line = view.table(LineRecord.TABLE).get(key);
      return line == null ? 0 : line.highWaterMark();
    });
  }
}
