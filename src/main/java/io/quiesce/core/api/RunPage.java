package io.quiesce.core.api;

import java.util.List;

public record RunPage(List<RunEntry> runs, int page, boolean hasNext) {}
