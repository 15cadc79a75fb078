package shop;

import io.tidemark.client.TidemarkClient;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Prints an ID from the client that the starter configures. */
@SpringBootApplication
public class Shop {
  public static void main(String[] args) {
    try (var context = SpringApplication.run(Shop.class, args)) {
      System.out.println("id=" + context.getBean(TidemarkClient.class).generate("default"));
    }
  }
}
