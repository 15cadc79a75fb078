package io.tidemark.spring;

import io.tidemark.client.TidemarkClient;
import io.tidemark.hibernate.InMemoryIds;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Lets a {@code @DataJpaTest} persist entities without a cluster. Only that test slice imports it.
 */
@AutoConfiguration(before = TidemarkAutoConfiguration.class)
public class TidemarkDataJpaTestAutoConfiguration {

  @Bean
  @Conditional(WithoutCluster.class)
  InMemoryIds tidemarkInMemoryIds() {
    return new InMemoryIds();
  }

  /**
   * Matches if the test enables it, or by default if it has neither URLs nor a client of its own.
   */
  static final class WithoutCluster implements Condition {

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      Binder binder = Binder.get(context.getEnvironment());
      boolean hasUrls = binder.bind("tidemark.urls", Bindable.listOf(String.class)).isBound();
      var beans = context.getBeanFactory();
      boolean hasClient =
          beans != null && beans.getBeanNamesForType(TidemarkClient.class, true, false).length > 0;
      return binder
          .bind("tidemark.test.in-memory-ids", Boolean.class)
          .orElseGet(() -> !hasUrls && !hasClient);
    }
  }
}
