package io.tidemark.client;

import java.util.Map;
import java.util.Optional;

public record ClientHealth(Optional<String> fault, Map<String, String> nodes) {}
