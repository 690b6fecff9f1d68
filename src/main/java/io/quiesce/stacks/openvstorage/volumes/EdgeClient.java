package io.quiesce.stacks.openvstorage.volumes;

/**
 * A network client of the volumedriver, such as a guest on a host without Open vStorage.
 *
 * @param volume the volume that the client has opened; empty if there is none
 */
public record EdgeClient(String vpool, String address, String volume) {}
