package io.tidemark.tools.kubernetes;

import io.tidemark.tools.client.ExitCode;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.CommandOutput;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that runs in a pod, and reports its failure in the pod's log and exit code. */
abstract class PodCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  abstract void run() throws IOException, InterruptedException, RefusedException;

  @Override
  public final Integer call() throws InterruptedException {
    try {
      run();
      return ExitCode.OK.code();
    } catch (RefusedException e) {
      return CommandOutput.fail(
          spec, Failure.of(ExitCode.CONFLICT, String.valueOf(e.getMessage())));
    } catch (IOException | IllegalArgumentException e) {
      return CommandOutput.fail(spec, Failure.of(ExitCode.FAILED, String.valueOf(e.getMessage())));
    }
  }

  final void print(String text) {
    CommandOutput.print(spec, text);
  }

  /** Runs another command in this process, and returns its standard output. */
  final String capture(Object group, List<String> arguments) throws IOException {
    StringWriter out = new StringWriter();
    CommandLine command =
        new CommandLine(group)
            .setOut(new PrintWriter(out, true))
            .setErr(spec.commandLine().getErr());
    int code = command.execute(arguments.toArray(String[]::new));
    if (code != ExitCode.OK.code()) {
      throw new IOException(
          "'tidemark %s %s' exited with %d"
              .formatted(command.getCommandName(), arguments.getFirst(), code));
    }
    return out.toString();
  }
}
