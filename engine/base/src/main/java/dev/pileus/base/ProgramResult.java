package dev.pileus.base;

import java.nio.charset.StandardCharsets;

/// The exit code and output of a finished program.
public final class ProgramResult {
    private final int code;
    private final byte[] output;
    private final String errors;

    ProgramResult(int code, byte[] output, String errors) {
        this.code = code;
        this.output = output;
        this.errors = errors;
    }

    public int code() {
        return code;
    }

    public boolean succeeded() {
        return code == 0;
    }

    /// Returns the whole standard output, decoded as UTF-8.
    public String output() {
        return new String(output, StandardCharsets.UTF_8);
    }

    public byte[] outputBytes() {
        return output.clone();
    }

    /// Returns standard error, which ends with the line `[...]` if it was too long.
    public String errors() {
        return errors;
    }
}
