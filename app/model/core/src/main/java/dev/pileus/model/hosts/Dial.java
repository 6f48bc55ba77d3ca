package dev.pileus.model.hosts;

/// How a TCP connection from a host to a member's port has ended.
public enum Dial {
    OPEN,
    REFUSED,
    SILENT
}
