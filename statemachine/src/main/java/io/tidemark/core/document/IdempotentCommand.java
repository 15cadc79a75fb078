package io.tidemark.core.document;

import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.command.Command;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.series.SeriesCommand;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.RequestHash;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Idempotent commands, decided by {@link IdempotencyRules} and {@link RefRules}. */
public sealed interface IdempotentCommand extends Command {

  @Override
  default int featureLevel() {
    return FeatureLevel.IDEMPOTENCY;
  }

  /**
   * Executes a command, or returns the stored outcome if the request was executed before.
   *
   * @param request the hash of the caller and the idempotency key
   * @param fingerprint the hash of the request's parameters, to detect reuse of the key for another
   *     request
   * @param command {@link LineCommand.ReserveRange}, {@link LineCommand.RaiseHighWaterMark}, {@link
   *     LineCommand.SkipValues}, {@link SeriesCommand.Take}, {@link SeriesCommand.Raise}, {@link
   *     KeepIds}, {@link AccessCommand.CreateKey} or {@link AccessCommand.RotateKey}
   */
  record Execute(RequestHash request, RequestHash fingerprint, Command command)
      implements IdempotentCommand {

    @Override
    public int featureLevel() {
      int own =
          command instanceof AccessCommand
              ? FeatureLevel.IDEMPOTENT_KEY_CHANGES
              : FeatureLevel.IDEMPOTENCY;
      return Math.max(own, command.featureLevel());
    }
  }

  /**
   * Stores IDs that the proposer generated, so that a retry returns the same ones.
   *
   * @param namespace the namespace that generated them; null for a built-in kind
   * @param generation the namespace generation that the proposer expects; a mismatch is rejected
   * @param ids 1 to {@link #IDS_MAX}
   */
  record KeepIds(@Nullable NamespaceName namespace, long generation, List<String> ids)
      implements IdempotentCommand {

    /** The maximum number of IDs that are stored verbatim. */
    public static final int IDS_MAX = 100;

    public KeepIds {
      ids = List.copyOf(ids);
    }
  }

  /**
   * Assigns a permanent number to a document, or returns the number that it already has.
   *
   * @param ref the caller's name for the document, 1 to {@link #REF_LENGTH_MAX} characters
   * @param reservation reserves exactly one value
   */
  record BindRef(String ref, LineCommand.ReserveRange reservation) implements IdempotentCommand {

    /** The maximum length of a reference. */
    public static final int REF_LENGTH_MAX = 255;

    @Override
    public int featureLevel() {
      return Math.max(FeatureLevel.IDEMPOTENCY, reservation.featureLevel());
    }
  }

  /**
   * Gives a document an ID that the proposer generated, or returns the ID that it already has.
   *
   * @param ref as in {@link BindRef}
   */
  record BindId(String ref, NamespaceName namespace, String id, @Nullable DocumentId corrects)
      implements IdempotentCommand {

    @Override
    public int featureLevel() {
      return corrects == null ? FeatureLevel.REGISTER : FeatureLevel.CORRECTIONS;
    }
  }

  /**
   * Cancels a document. It keeps its ref and its ID.
   *
   * @param ref the ref's hash, as in {@link RefKey}
   */
  record CancelRef(NamespaceName namespace, RequestHash ref, String reason)
      implements IdempotentCommand {

    /** The maximum length of a reason. */
    public static final int REASON_LENGTH_MAX = 255;

    @Override
    public int featureLevel() {
      return FeatureLevel.REGISTER;
    }
  }

  /**
   * Erases the text of a ref. The document keeps its number.
   *
   * @param ref the ref's hash, as in {@link RefKey}; the text itself would stay in the log
   */
  record EraseRef(NamespaceName namespace, RequestHash ref) implements IdempotentCommand {}
}
