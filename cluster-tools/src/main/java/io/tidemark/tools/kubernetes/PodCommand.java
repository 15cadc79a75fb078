package io.tidemark.tools.kubernetes;

import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.CommandOutput;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import tools.jackson.core.JacksonException;

/** A command that runs in a pod, and reports its failure in the pod's log and exit code. */
abstract class PodCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  abstract void run() throws IOException, InterruptedException, UnsafeStepException;

  @Override
  public final Integer call() throws InterruptedException {
    try {
      run();
      return ExitCode.OK.code();
    } catch (UnsafeStepException e) {
      return CommandOutput.fail(
          spec, Failure.of(ExitCode.CONFLICT, String.valueOf(e.getMessage())));
    } catch (IOException | JacksonException | IllegalArgumentException e) {
      return CommandOutput.fail(spec, Failure.of(ExitCode.FAILED, String.valueOf(e.getMessage())));
    }
  }

  final void print(String text) {
    CommandOutput.print(spec, text);
  }

  /**
   * Runs another command in this process, and returns its standard output.
   *
   * @throws IOException if it fails, with the last line of its standard error that is no stack
   *     frame
   */
  final String capture(Object group, List<String> arguments) throws IOException {
    StringWriter out = new StringWriter();
    StringWriter errors = new StringWriter();
    CommandLine command =
        new CommandLine(group)
            .setOut(new PrintWriter(out, true))
            .setErr(new PrintWriter(new Tee(spec.commandLine().getErr(), errors), true));
    int code = command.execute(arguments.toArray(String[]::new));
    if (code != ExitCode.OK.code()) {
      throw new IOException(
          "'tidemark %s %s' exited with %d: %s"
              .formatted(
                  command.getCommandName(),
                  arguments.getFirst(),
                  code,
                  errors
                      .toString()
                      .lines()
                      .filter(line -> !line.startsWith("\t"))
                      .reduce("", (_, line) -> line)));
    }
    return out.toString();
  }

  private static final class Tee extends Writer {
    private final Writer log;
    private final StringWriter copy;

    Tee(Writer log, StringWriter copy) {
      this.log = log;
      this.copy = copy;
    }

    @Override
    public void write(char[] text, int offset, int length) throws IOException {
      log.write(text, offset, length);
      copy.write(text, offset, length);
    }

    @Override
    public void flush() throws IOException {
      log.flush();
    }

    @Override
    public void close() throws IOException {
      flush();
    }
  }
}
