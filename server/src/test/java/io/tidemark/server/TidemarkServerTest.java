package io.tidemark.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.node.config.Setting;
import io.tidemark.node.config.Settings;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class TidemarkServerTest {
  private static String usageError(String... arguments) {
    StringWriter err = new StringWriter();
    Member.Start never =
        _ -> {
          throw new AssertionError("this test starts no node");
        };
    int exit =
        TidemarkServer.commandLine(never, Map.of(), arguments)
            .setErr(new PrintWriter(err))
            .execute(arguments);
    assertEquals(2, exit, err::toString);
    return err.toString();
  }

  @Test
  void withoutACommandBothAreListed() {
    String err = usageError();
    assertTrue(err.contains("Commands: server, issuer"), err);
  }

  @Test
  void everySettingHasAFlag() {
    for (Setting<?> setting : Settings.all()) {
      String err = usageError(("server " + setting.flag() + "=\t").split(" "));
      assertTrue(err.contains(setting.flag() + " is empty"), err);
    }
  }

  @Test
  void anIssuerSaysWhyAVotersFlagDoesNotApply() {
    String err = usageError("issuer", "--backup-dir", "backups");
    assertTrue(err.contains("(from --backup-dir): is a setting of 'tidemark server'"), err);
  }
}
