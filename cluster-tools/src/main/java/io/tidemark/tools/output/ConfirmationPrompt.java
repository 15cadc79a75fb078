package io.tidemark.tools.output;

import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Failure;
import java.io.Console;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;

/** Prompts for confirmation before an irreversible action. */
public final class ConfirmationPrompt {

  @Spec(Target.MIXEE)
  private CommandSpec spec;

  @Option(
      names = {"-y", "--yes"},
      description = "Don't prompt for confirmation.")
  private boolean yes;

  /** Returns whether there is a terminal, or no need for one. */
  @SuppressWarnings("SystemConsoleNull") // JDK 25 returns null when there is no terminal.
  public boolean canConfirm() {
    @Nullable Console console = System.console();
    return yes || (console != null && console.isTerminal());
  }

  /**
   * Like {@link #confirm}, but proceeds if a script seems to be the caller: standard input or
   * output is not a terminal, or the output is JSON.
   */
  public boolean confirmOnTerminal(String consequence, String name) {
    return printsJson() || !canConfirm() || confirm(consequence, name);
  }

  boolean printsJson() {
    @Nullable OptionSpec output = spec.findOption("--output");
    return output != null && output.<Object>getValue() == ClientOptions.Output.JSON;
  }

  /**
   * Prompts for confirmation, unless {@code --yes} was given.
   *
   * @param consequence describes what will happen
   * @param name the text that the user must type to confirm
   * @return whether to proceed; if not, a message has been printed
   * @throws ParameterException if there is no terminal
   */
  @SuppressWarnings("SystemConsoleNull") // JDK 25 returns null when there is no terminal.
  public boolean confirm(String consequence, String name) {
    if (yes) {
      return true;
    }
    @Nullable Console console = System.console();
    if (console == null || !console.isTerminal()) {
      throw new ParameterException(
          spec.commandLine(), "there is no terminal to confirm on; give --yes");
    }
    boolean agreed = name.equals(console.readLine("%s Type %s to continue: ", consequence, name));
    if (!agreed) {
      CommandOutput.fail(spec, Failure.of(ExitCode.FAILED, "nothing was done"));
    }
    return agreed;
  }
}
