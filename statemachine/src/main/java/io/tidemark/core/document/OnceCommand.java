package io.tidemark.core.document;

import io.tidemark.core.command.Command;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.RequestHash;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What takes effect once, however often it is asked for; decided by {@link OnceRules}. */
public sealed interface OnceCommand extends Command {

  @Override
  default int featureLevel() {
    return FeatureLevel.ACCESS;
  }

  /**
   * Does a command, or tells what became of it when it was done for the same request before.
   *
   * @param request the hash of whose request it is, and of the name that they gave it
   * @param asked the hash of what is asked for, so that another request of the same name is refused
   * @param command {@link LineCommand.ReserveRange}, {@link LineCommand.RaiseHighWaterMark} or
   *     {@link KeepIds}
   */
  record Once(RequestHash request, RequestHash asked, Command command) implements OnceCommand {

    @Override
    public int featureLevel() {
      return Math.max(FeatureLevel.ACCESS, command.featureLevel());
    }
  }

  /**
   * Keeps IDs that the proposer has made, to be told again.
   *
   * @param namespace by whose rule; null for a kind without a namespace
   * @param generation the namespace's generation that the proposer knows; another one is refused
   * @param ids 1 to {@link #IDS_MAX}
   */
  record KeepIds(@Nullable NamespaceName namespace, long generation, List<String> ids)
      implements OnceCommand {

    /** The most IDs that are kept word for word. */
    public static final int IDS_MAX = 100;

    public KeepIds {
      ids = List.copyOf(ids);
    }
  }

  /**
   * Gives a document its number for ever, or tells the one that it has.
   *
   * @param ref what the caller calls the document, 1 to {@link #REF_LENGTH_MAX} characters
   * @param reservation of a single value
   */
  record BindRef(String ref, LineCommand.ReserveRange reservation) implements OnceCommand {

    /** The most characters of a reference. */
    public static final int REF_LENGTH_MAX = 255;

    @Override
    public int featureLevel() {
      return Math.max(FeatureLevel.ACCESS, reservation.featureLevel());
    }
  }

  /**
   * Forgets what the caller calls a document, which keeps its number.
   *
   * @param ref the hash of that, as in the document's {@link RefKey}: the log keeps commands
   */
  record EraseRef(NamespaceName namespace, RequestHash ref) implements OnceCommand {}
}
