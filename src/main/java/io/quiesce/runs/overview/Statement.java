package io.quiesce.runs.overview;

/** One sentence of the headline. */
record Statement(Sign sign, String sentence) {}
