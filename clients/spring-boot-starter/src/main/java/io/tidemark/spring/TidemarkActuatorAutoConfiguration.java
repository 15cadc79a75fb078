package io.tidemark.spring;

import io.tidemark.client.TidemarkClient;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Adds a health indicator if Actuator is present, and meters if Micrometer is. */
@AutoConfiguration(after = TidemarkAutoConfiguration.class)
@ConditionalOnBean(TidemarkClient.class)
public class TidemarkActuatorAutoConfiguration {

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "io.micrometer.core.instrument.binder.MeterBinder")
  static class Meters {

    @Bean
    ClientMeters tidemarkMeters(ListableBeanFactory beans) {
      return new ClientMeters(beans);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
  @ConditionalOnMissingBean(name = {"tidemarkHealthIndicator", "tidemarkHealthContributor"})
  @Conditional(HealthEnabled.class)
  static class HealthOfBoot4 {

    @Bean
    HealthIndicator tidemarkHealthIndicator(ObjectProvider<TidemarkClient> clients) {
      return () -> {
        HealthReport report = HealthReport.of(clients);
        return Health.status(report.status()).withDetails(report.details()).build();
      };
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
  @ConditionalOnMissingClass("org.springframework.boot.health.contributor.HealthIndicator")
  @ConditionalOnMissingBean(name = {"tidemarkHealthIndicator", "tidemarkHealthContributor"})
  @Conditional(HealthEnabled.class)
  static class HealthOfBoot3 {

    @Bean
    org.springframework.boot.actuate.health.HealthIndicator tidemarkHealthIndicator(
        ObjectProvider<TidemarkClient> clients) {
      return () -> {
        HealthReport report = HealthReport.of(clients);
        return org.springframework.boot.actuate.health.Health.status(report.status())
            .withDetails(report.details())
            .build();
      };
    }
  }

  /** As Boot's {@code ConditionalOnEnabledHealthIndicator}, which differs between Boot 3 and 4. */
  static final class HealthEnabled implements Condition {

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      Binder binder = Binder.get(context.getEnvironment());
      return binder
          .bind("management.health.tidemark.enabled", Boolean.class)
          .orElseGet(() ->
              binder
                  .bind("management.health.defaults.enabled", Boolean.class)
                  .orElseGet(() -> true));
    }
  }
}
