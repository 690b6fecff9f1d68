package io.quiesce.web.overview;

/** One sentence of the headline. */
record Statement(StatusIcon sign, String sentence) {}
