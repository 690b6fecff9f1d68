package io.quiesce.web.overview;

/** One sentence of the headline. */
record Statement(Sign sign, String sentence) {}
