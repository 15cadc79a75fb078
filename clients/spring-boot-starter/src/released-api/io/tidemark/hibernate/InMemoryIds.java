package io.tidemark.hibernate;

public final class InMemoryIds {}
