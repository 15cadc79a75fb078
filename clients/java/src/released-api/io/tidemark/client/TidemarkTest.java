package io.tidemark.client;

public @interface TidemarkTest {
  String definitions() default "";

  String tenant() default "";
}
