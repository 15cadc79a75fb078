package io.tidemark.tools;

import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.output.CommandOutput;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints a shell completion script. */
@Command(
    name = "completion",
    description = "Print a shell completion script for bash or zsh.",
    footer = {
      "",
      "Examples:",
      "  source <(tidemark completion bash)",
      "  tidemark completion zsh > ~/.tidemark.zsh && echo 'source ~/.tidemark.zsh' >> ~/.zshrc"
    })
final class CompletionCommand implements Callable<Integer> {
  /** Enables zsh's bash emulation, because picocli generates a bash script. */
  private static final String ZSH_FIRST =
      "autoload -U +X compinit && compinit\nautoload -U +X bashcompinit && bashcompinit\n";

  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "SHELL", description = "One of ${COMPLETION-CANDIDATES}.")
  private Shell shell = Shell.BASH;

  enum Shell {
    BASH,
    ZSH;

    @Override
    public String toString() {
      return this == BASH ? "bash" : "zsh";
    }
  }

  @Override
  public Integer call() {
    String script = AutoComplete.bash("tidemark", spec.root().commandLine());
    CommandOutput.print(spec, shell == Shell.ZSH ? ZSH_FIRST + script : script);
    return ExitCode.OK.code();
  }
}
