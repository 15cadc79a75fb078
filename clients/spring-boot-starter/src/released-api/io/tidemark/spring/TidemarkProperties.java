package io.tidemark.spring;

import java.time.Duration;
import java.util.List;

public record TidemarkProperties(List<String> urls, String apiKey, Duration deadline) {}
