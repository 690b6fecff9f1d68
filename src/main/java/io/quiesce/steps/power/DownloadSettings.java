package io.quiesce.steps.power;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/** @param atOnce how many hosts of a series download at the same time */
@ConfigurationProperties("quiesce.download")
record DownloadSettings(@DefaultValue("8") int atOnce) {
    DownloadSettings {
        if (atOnce < 1) {
            throw new IllegalArgumentException("quiesce.download.at-once is %d, expected 1 or more".formatted(atOnce));
        }
    }
}
