package io.quiesce.inventory;

/** A jump host: {@code user@host:port}, reached with the same identity and known hosts. */
public record JumpHost(String user, String host, int port) {}
