package io.tidemark.spring;

public class TidemarkDataJpaTestAutoConfiguration {}
