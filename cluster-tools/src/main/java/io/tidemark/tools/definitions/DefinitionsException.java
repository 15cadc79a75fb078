package io.tidemark.tools.definitions;

import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.Failure;
import java.util.ArrayList;
import java.util.List;

/** Definitions can't be read, planned or applied. The message has a line for each cause. */
public final class DefinitionsException extends Exception {
  private static final long serialVersionUID = 1;
  private static final int MISTAKES_SHOWN_MAX = 50;

  private final ExitCode exitCode;

  DefinitionsException(Failure failure) {
    super(String.join("\n", failure.lines()));
    this.exitCode = failure.exitCode();
  }

  DefinitionsException(String cause) {
    this(Failure.of(ExitCode.FAILED, cause));
  }

  /** Returns the exception for mistakes in a file, each of which begins with its place. */
  static DefinitionsException ofMistakes(ExitCode exitCode, List<String> mistakes) {
    List<String> lines = new ArrayList<>();
    lines.add("nothing was changed");
    mistakes.stream().limit(MISTAKES_SHOWN_MAX).forEach(lines::add);
    if (mistakes.size() > MISTAKES_SHOWN_MAX) {
      lines.add("and %d more".formatted(mistakes.size() - MISTAKES_SHOWN_MAX));
    }
    return new DefinitionsException(new Failure(exitCode, lines));
  }

  /** Returns what a command prints, and its exit code. */
  public Failure failure() {
    return new Failure(exitCode, String.valueOf(getMessage()).lines().toList());
  }
}
