package io.tidemark.tools.ship;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The bundled runtime includes the classes that Kerberos logins load by name. */
final class BundledRuntimeTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "com.sun.security.auth.module.Krb5LoginModule",
        "com.sun.security.sasl.gsskerb.GssKrb5Client",
        "com.sun.jndi.dns.DnsContextFactory"
      })
  void theRuntimeIncludesTheModuleOfTheClass(String name)
      throws IOException, ClassNotFoundException {
    List<String> modules =
        Files.readAllLines(Path.of("..", "packaging", "own-runtime")).stream()
            .filter(line -> line.startsWith("modules="))
            .flatMap(line -> List.of(line.split("[=,]", -1)).stream())
            .toList();
    String module = Class.forName(name, false, getClass().getClassLoader()).getModule().getName();
    assertTrue(modules.contains(module), module);
  }
}
