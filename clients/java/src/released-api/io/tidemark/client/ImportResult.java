package io.tidemark.client;

public record ImportResult(long imported, long unchanged) {}
