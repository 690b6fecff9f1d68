package io.quiesce.inventory;

/** The method of authentication at a Redfish controller. */
public enum RedfishLogin {
    /** User and password with each request. */
    BASIC,
    /** Opens a session with user and password and closes it afterwards; for controllers that refuse {@link #BASIC}. */
    SESSION
}
