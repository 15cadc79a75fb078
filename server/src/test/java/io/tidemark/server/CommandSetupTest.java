package io.tidemark.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.command.CommandSetup;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

final class CommandSetupTest {

  @Command(name = "save")
  static final class Save implements Runnable {
    @Mixin final SettingFlags settings = SettingFlags.ofVoter();

    @Option(names = "--to")
    Path to;

    @Override
    public void run() {
      settings.report(Map.of());
    }
  }

  @Test
  void aPathThatNoShellHasExpandedIsRefused() {
    assertRefused("only by a shell", "--to=~/backup");
  }

  @Test
  void anEmptyFileOfArgumentsIsRefused(@TempDir Path directory) throws IOException {
    assertRefused("is empty", "@" + Files.writeString(directory.resolve("rule"), "\n"));
  }

  @Test
  void aLimitThatIsGivenTwiceIsRefused() {
    assertRefused("twice", "--limit", "hold_millis_max=1000", "--limit", "hold_millis_max=2000");
    assertEquals(0, commandLine().execute("--limit", "a=1", "--limit=b=2", "--to=/backup"));
  }

  private static void assertRefused(String reason, String... arguments) {
    StringWriter err = new StringWriter();
    assertEquals(2, commandLine().setErr(new PrintWriter(err, true)).execute(arguments));
    assertTrue(err.toString().contains(reason), err::toString);
  }

  private static CommandLine commandLine() {
    return CommandSetup.configure(new CommandLine(new Save()));
  }
}
