import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.proc.SecurityContext;
import java.util.UUID;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Runs Spring Authorization Server as a separate process. Prints its port when ready, rotates its
 * signing key for every input line, and exits at the end of its input.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
public class AuthorizationServer {

  private static volatile RSAKey key;

  public static void main(String[] arguments) throws Exception {
    key = generateSigningKey();
    var server = SpringApplication.run(AuthorizationServer.class, arguments);
    IO.println("port " + server.getEnvironment().getProperty("local.server.port"));
    while (IO.readln() != null) {
      key = generateSigningKey();
      IO.println("new key");
    }
    server.close();
  }

  private static RSAKey generateSigningKey() throws Exception {
    return new RSAKeyGenerator(2_048).keyID(UUID.randomUUID().toString()).generate();
  }

  @Bean
  JWKSource<SecurityContext> keys() {
    return (selector, _) -> selector.select(new JWKSet(key));
  }
}
