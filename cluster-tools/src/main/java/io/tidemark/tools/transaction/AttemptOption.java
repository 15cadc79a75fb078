package io.tidemark.tools.transaction;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that ties a command to one opening of a transaction. */
public final class AttemptOption {

  @Option(
      names = "--attempt",
      paramLabel = "ATTEMPT",
      description =
          "The attempt that 'tx reserve' printed. The command is refused if the transaction has"
              + " expired and been opened again since.")
  private @Nullable String attempt;

  /** Returns a new request body, with the attempt if one was given. */
  public ObjectNode body() {
    ObjectNode body = JsonNodeFactory.instance.objectNode();
    return attempt == null ? body : body.put("attempt", attempt);
  }
}
