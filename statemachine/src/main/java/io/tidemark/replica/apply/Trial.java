package io.tidemark.replica.apply;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Reply;
import io.tidemark.core.state.View;
import io.tidemark.core.value.LogPosition;
import io.tidemark.encoding.EntryEncoding;
import io.tidemark.encoding.ReplyEncoding;
import io.tidemark.store.ScratchTables;
import java.util.List;

/**
 * Applies an entry as a replica would, encodings included, and discards its changes. An entry that
 * throws here would halt every replica if it were committed on this state.
 */
public final class Trial {

  private Trial() {}

  /** Returns the replies that the entry would get if it were the next one. */
  public static List<Reply> apply(View view, Entry entry) {
    return applyTo(new ScratchTables(view), entry);
  }

  /** As {@link #apply}, for a caller that goes on to read the changes. */
  public static List<Reply> applyTo(ScratchTables scratch, Entry entry) {
    LogPosition last = scratch.cluster().applied();
    List<Reply> replies =
        ReplicatedState.tryOut(
            scratch,
            new LogPosition(last.term(), last.index() + 1),
            EntryEncoding.decode(EntryEncoding.encode(entry)));
    return ReplyEncoding.decode(ReplyEncoding.encode(replies));
  }
}
