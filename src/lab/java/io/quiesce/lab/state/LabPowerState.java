package io.quiesce.lab.state;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * The power state that a node's BMC reports, in the terms of Redfish (DMTF DSP0268).
 *
 * <p>On does not mean that the system runs. A node has power while it boots, hangs or shuts down. Pure.
 */
public enum LabPowerState {
    ON("On"),
    OFF("Off"),
    POWERING_ON("PoweringOn"),
    POWERING_OFF("PoweringOff");

    /** How long the two states between on and off last. Inferred: DSP0268 says only that they are temporary. */
    public static final double BETWEEN_MILLIS = 1_000;

    private final String redfish;

    LabPowerState(String redfish) {
        this.redfish = redfish;
    }

    /**
     * The state at a moment.
     *
     * @param power what {@code power.json} says
     * @param now seconds since 1970, as all times in that file
     * @param between how many seconds the states between on and off last
     */
    public static LabPowerState of(JsonNode power, double now, double between) {
        if (power.path("power").asText("on").equals("on")) {
            return ON;
        }
        if (power.path("bootingUntil").isNumber()) {
            return now - power.path("bootingSince").asDouble(0) < between ? POWERING_ON : ON;
        }
        return now - power.path("offAt").asDouble(0) < between ? POWERING_OFF : OFF;
    }

    /** Whether the node has power or is powering on. */
    public boolean isOn() {
        return this == ON || this == POWERING_ON;
    }

    /** The value of the Redfish property {@code PowerState}. */
    public String redfish() {
        return redfish;
    }
}
