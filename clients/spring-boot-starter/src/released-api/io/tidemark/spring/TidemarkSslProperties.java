package io.tidemark.spring;

public record TidemarkSslProperties(String bundle, String caCertificate) {}
