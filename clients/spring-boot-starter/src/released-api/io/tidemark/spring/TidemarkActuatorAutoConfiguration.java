package io.tidemark.spring;

public class TidemarkActuatorAutoConfiguration {}
