package io.quiesce.app.start;

import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * The settings that mark the hosts or the database as those of a lab.
 *
 * @param lab whether the hosts are simulated; {@link LabWithoutInventory} sets this when it starts the lab
 * @param labDatabase whether the database belongs to a lab; ignored if there is an inventory
 */
@ConfigurationProperties("quiesce")
record LabSettings(boolean lab, boolean labDatabase) {}
