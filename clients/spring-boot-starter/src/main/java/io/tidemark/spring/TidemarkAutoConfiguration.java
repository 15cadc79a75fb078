package io.tidemark.spring;

import io.tidemark.client.CredentialProvider;
import io.tidemark.client.FakeTidemark;
import io.tidemark.client.TestTenant;
import io.tidemark.client.TidemarkClient;
import io.tidemark.hibernate.InMemoryIds;
import io.tidemark.hibernate.TidemarkId;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;

/** Creates a client bean unless the application defines one, and uses it for entity IDs. */
@AutoConfiguration
@EnableConfigurationProperties({
  TidemarkProperties.class,
  TidemarkPrefetchProperties.class,
  TidemarkSslProperties.class
})
public class TidemarkAutoConfiguration {

  @Bean
  @ConditionalOnMissingBean
  TidemarkClient tidemarkClient(
      TidemarkProperties properties,
      TidemarkPrefetchProperties prefetch,
      TidemarkSslProperties ssl,
      ObjectProvider<SslBundles> bundles,
      ObjectProvider<CredentialProvider> credentials) {
    TidemarkClient.Builder builder =
        TidemarkClient.builder()
            .urls(properties.urls())
            .apiKey(properties.apiKey())
            .deadline(properties.deadline());
    prefetch.applyTo(builder);
    ssl.sslContext(bundles::getObject).ifPresent(builder::sslContext);
    credentials.ifAvailable(builder::credentials);
    return builder.build();
  }

  /** Keeps tests away from the cluster, even if the application defines its own client. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnProperty(name = "tidemark.test.fake", havingValue = "true")
  static class InMemory {

    @Bean
    FakeTidemark fakeTidemark() {
      System.getLogger(InMemory.class.getPackageName())
          .log(
              System.Logger.Level.WARNING,
              "tidemark.test.fake is set: IDs come from memory, and repeat in every run");
      return new FakeTidemark();
    }

    @Bean
    @Primary
    TidemarkClient fakeTidemarkClient(FakeTidemark fake) {
      return fake.client();
    }
  }

  /** Keeps a test on its node, even if the application has its own client, credentials or CAs. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnBean(TestTenant.class)
  static class OnTestNode {

    @Bean
    @Primary
    TidemarkClient testTenantClient(
        TestTenant tenant, TidemarkProperties properties, TidemarkPrefetchProperties prefetch) {
      TidemarkClient.Builder builder =
          TidemarkClient.builder()
              .urls(tenant.url())
              .apiKey(tenant.apiKey())
              .deadline(properties.deadline());
      prefetch.applyTo(builder);
      return builder.build();
    }
  }

  /** Only applies if Hibernate and Spring's JPA support are on the classpath. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(
      name = {
        "org.hibernate.annotations.IdGeneratorType",
        "org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean"
      })
  static class OfEntities {

    /** Avoids Boot's own customizer interface, whose name differs between Boot 3 and Boot 4. */
    @Bean
    static BeanPostProcessor tidemarkIds(
        ObjectProvider<TidemarkClient> client, ObjectProvider<InMemoryIds> inMemory) {
      return new BeanPostProcessor() {
        @Override
        public Object postProcessBeforeInitialization(Object bean, String name) {
          if (bean instanceof LocalContainerEntityManagerFactoryBean factory) {
            InMemoryIds forTests = inMemory.getIfAvailable();
            factory
                .getJpaPropertyMap()
                .put(TidemarkId.CLIENT, forTests == null ? client.getObject() : forTests);
          }
          return bean;
        }
      };
    }
  }
}
