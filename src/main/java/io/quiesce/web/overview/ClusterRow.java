package io.quiesce.web.overview;

import io.quiesce.web.live.LeftBehind;

/** A cluster as the front page shows it. */
record ClusterRow(ClusterNow cluster, Activity activity, MainButton button, StartMenu menu, LeftBehind left) {}
