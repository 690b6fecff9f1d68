package io.quiesce.inventory;

/** The method of authentication at a Redfish BMC. */
public enum RedfishLogin {
    /** User and password with each request. */
    BASIC,
    /** Opens a session with user and password and closes it afterwards; for BMCs that refuse {@link #BASIC}. */
    SESSION
}
