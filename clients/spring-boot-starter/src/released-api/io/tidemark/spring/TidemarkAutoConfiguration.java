package io.tidemark.spring;

public class TidemarkAutoConfiguration {}
