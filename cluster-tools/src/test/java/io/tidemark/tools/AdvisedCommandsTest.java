package io.tidemark.tools;

import static io.tidemark.tools.SourceAdvice.VARIABLE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.Member;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParameterException;

/** Checks that every command in a message parses. {@link AdviceWorksTest} runs them. */
final class AdvisedCommandsTest {

  /** What the program or the reader fills in. */
  private static final Pattern PLACEHOLDER =
      Pattern.compile(VARIABLE + "|(?<= )[A-Z][A-Z_:]*(?= |$)");

  /** A computed part may also be an optional one that is left out. */
  private static final List<String> SAMPLES = List.of("1", "h:1", "sync", "");

  /** Nothing can be checked from the point where a subcommand or an option's name is computed. */
  private static final Pattern COMPUTED_NAME =
      Pattern.compile("(?:(?<=^tidemark namespace) | --)" + VARIABLE + ".*");

  private static final Member.Start NOTHING =
      _ -> {
        throw new IllegalStateException("nothing is started");
      };

  /** Returns whether a command parses with some values in place of its placeholders. */
  private static boolean parses(String command) {
    Matcher placeholder = PLACEHOLDER.matcher(command);
    if (placeholder.find()) {
      return SAMPLES.stream().anyMatch(sample -> parses(placeholder.replaceFirst(sample)));
    }
    List<String> words = ShellLine.words(command);
    String[] arguments = words.subList(1, words.size()).toArray(String[]::new);
    try {
      Tidemark.commandLine(NOTHING, Map.of(), arguments).parseArgs(arguments);
      return true;
    } catch (MissingParameterException e) {
      // A command without any value is only mentioned.
      return command.matches(e.getCommandLine().getCommandSpec().qualifiedName() + "( --[a-z-]+)*");
    } catch (ParameterException e) {
      return false;
    }
  }

  @Test
  void everyAdvisedCommandParses() throws IOException {
    List<String> modules =
        Stream.concat(SourceAdvice.SERVER_MODULES.stream(), Stream.of("server", "cluster-tools"))
            .toList();
    List<SourceAdvice> all = SourceAdvice.in(modules);
    List<String> faults = new ArrayList<>();
    for (SourceAdvice advice : all) {
      if (!parses(COMPUTED_NAME.matcher(advice.command()).replaceFirst(""))) {
        faults.add(advice.file() + ": " + advice.command());
      }
    }
    assertEquals(List.of(), faults);
    assertTrue(all.size() > 100, all.size() + " commands");
  }

  @Test
  void wrongAdviceIsDetected() {
    assertTrue(parses("tidemark member add NAME " + VARIABLE));
    assertTrue(parses("tidemark member add"));
    assertFalse(parses("tidemark member add NAME"));
    assertFalse(parses("tidemark members list"));
    assertFalse(parses("tidemark namespace continue NAME --last ID"));
    assertEquals(
        List.of("tidemark key list", "tidemark gaps a --to 1"),
        SourceAdvice.commandsIn(
            "use the tidemark command; see 'tidemark key list', or run: tidemark gaps a --to 1"));
  }
}
