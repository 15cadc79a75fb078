package io.tidemark.tools.ship;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PostgresAddressTest {

  private static PostgresAddress read(String address) {
    return PostgresAddress.of(address, Map.of());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ' ',
      nullValues = "-",
      value = {
        "postgresql://db/audit db jdbc:postgresql://db/audit - -",
        "postgresql://ship@db:5433/audit db:5433 jdbc:postgresql://db:5433/audit ship -",
        "postgresql://ship:a%40b+c:d@db db jdbc:postgresql://db/ ship a@b+c:d",
        "postgresql://ship@a:5432,b:5433/audit?targetServerType=primary a:5432,b:5433"
            + " jdbc:postgresql://a:5432,b:5433/audit ship -",
        "postgresql://[::1]:5432/audit [::1]:5432 jdbc:postgresql://[::1]:5432/audit - -",
        "postgresql://[::1]/audit [::1] jdbc:postgresql://[::1]/audit - -",
        "postgresql://db:6432/x?host=a,b a:6432,b:6432 jdbc:postgresql://a:6432,b:6432/x - -",
        "postgresql:///?host=db&port=6432&dbname=audit&user=me@db&password=p db:6432"
            + " jdbc:postgresql://db:6432/audit me@db p",
        "postgresql:///audit localhost jdbc:postgresql://localhost/audit - -"
      })
  void anAddressIsParsedLikeLibpq(
      String text, String servers, String url, String user, String password) {
    PostgresAddress address = read(text);
    assertEquals(servers, address.servers());
    assertEquals(url, address.url());
    assertEquals(user, address.properties().get("user"));
    assertEquals(password, address.properties().get("password"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "sslmode=require&channel_binding=require | {channelBinding=require, sslmode=require}",
        "application_name=a%20b&connect_timeout=5 | {ApplicationName=a b, connectTimeout=5}",
        "target_session_attrs=read-write | {targetServerType=primary}",
        "gssencmode=require&keepalives=0&sslsni=1 | {gssEncMode=require, tcpKeepAlive=false}",
        "sslmode=require&sslrootcert=ca.pem | {sslmode=verify-ca, sslrootcert=ca.pem}",
        "sslrootcert=system | {sslfactory=org.postgresql.ssl.DefaultJavaSSLFactory,"
            + " sslmode=verify-full}",
        "socketTimeout=60&ssl | {socketTimeout=60, ssl=true}"
      })
  void parametersAreTranslated(String query, String properties) {
    assertEquals(
        properties, new TreeMap<>(read("postgresql://db/audit?" + query).properties()).toString());
  }

  @ParameterizedTest
  @CsvSource({
    "require_auth=scram-sha-256, would ignore the parameter require_auth",
    "sslcrl=revoked.pem, would ignore the parameter sslcrl",
    "sslMode=require, would ignore the parameter sslMode",
    "channel_binding=yes, channel_binding must be one of",
    "target_session_attrs=standby, target_session_attrs must be one of",
    "channel_binding=require&channelBinding=disable, under two names",
    "sslrootcert=system&sslmode=prefer, needs sslmode=verify-full",
    "host=/run/postgresql, Unix socket"
  })
  void unsupportedParametersAreRefused(String query, String reason) {
    String message =
        assertThrows(IllegalArgumentException.class, () -> read("postgresql://db/audit?" + query))
            .getMessage();
    assertTrue(message.contains(reason), message);
  }

  @Test
  void environmentVariablesSupplyDefaults() {
    Map<String, String> environment =
        Map.of("PGPASSWORD", "theirs", "PGSSLMODE", "verify-full", "PGCHANNELBINDING", "require");
    assertEquals(
        Map.of(
            "user", "u", "password", "own", "sslmode", "verify-full", "channelBinding", "require"),
        PostgresAddress.of("postgresql://u:own@db/audit", environment).properties());
  }

  @Test
  void anUnparsablePasswordIsNotPrinted() {
    String reported =
        assertThrows(
                IllegalArgumentException.class, () -> read("postgresql://ship:50%off@db/audit"))
            .getMessage();
    assertEquals(
        "the address of PostgreSQL can't be read (Malformed escape pair at character 21); write"
            + " special characters as %40, %25 and so on",
        reported);
  }

  @Test
  void passwordsWithSpecialCharactersAreNeverPrinted() {
    Random random = new Random(1);
    String special = "/?#@:,&=%[] +";
    for (int i = 0; i < 2_000; i++) {
      StringBuilder password = new StringBuilder("zq");
      for (int left = random.nextInt(5); left > 0; left--) {
        password.append(special.charAt(random.nextInt(special.length()))).append("zq");
      }
      String shown;
      try {
        PostgresAddress address = read("postgresql://ship:" + password + "@db/audit");
        shown = address + address.servers();
      } catch (IllegalArgumentException e) {
        shown = e.getMessage();
      }
      assertFalse(shown.contains("zq"), password + ": " + shown);
    }
  }
}
